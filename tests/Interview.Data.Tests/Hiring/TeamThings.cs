using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.CompilerServices;
using Interview.Data.Crash;
using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Integrations;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring;

/// <summary>One of each entity that a team can own, used as arguments for any service method.</summary>
internal sealed class TeamThings
{
    private readonly Dictionary<string, Guid> _ids;
    private readonly Guid _invited;
    private readonly Question _item;
    private readonly Question _asked;
    private readonly AssessmentTerms _terms;
    private readonly string _draft;

    private TeamThings(
        TestTeam team, Dictionary<string, Guid> ids, Guid invited, Question item, Question asked, string draft)
    {
        (Team, _ids, _invited, _item, _asked, _draft) = (team, ids, invited, item, asked, draft);
        _terms = TestTeam.Terms(team.Database);
    }

    public TestTeam Team { get; }

    private string Basis { get; init; } = "";

    private DiscardedEdits? Discarded { get; init; }

    public static async Task<TeamThings> Create(TestTeam team)
    {
        var database = team.Database;
        var asked = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a"));
        var set = await team.Publishes(new FixedPart(asked.Id));
        var assessment = await team.Assesses(set);
        await database.Keys.Create(team.Owner, team.Id, "Some name", ApiScopes.ReadSets, Learner.Cancel);
        var keys = (await database.Keys.ListForTeam(team.Owner, team.Id, Learner.Cancel))!;
        var webhook = (await database.Webhooks.Add(
            team.Owner, team.Id, "https://hooks.example.org/", Learner.Cancel)).Succeeded();
        var attempt = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await attempt.Answers(0, "1");
        await attempt.Submits();
        await team.ConfirmsAddresses();

        // The first use makes the site's key, which is no change of a team.
        _ = database.Services.GetRequiredService<EmailEncryption>().Protect("");
        var deliveries = (await database.Webhooks.ListDeliveries(team.Owner, team.Id, Learner.Cancel))!;
        var invited = await team.Invites(assessment);
        var running = await Attempt.Start(database, (await team.Invites(assessment)).Key);
        await Correct(team, assessment, asked);

        var item = await Item(team);
        await database.TeamStore.Invite(team.Owner, team.Id, TeamRole.Viewer, Learner.Cancel);
        var invitations = (await database.TeamStore.ListInvitations(team.Owner, team.Id, Learner.Cancel))!;

        var link = await Link(team, assessment);

        // A team's questions are ordered by timestamp.
        database.Clock.Advance(TimeSpan.FromMilliseconds(1));
        var ids = new Dictionary<string, Guid>(StringComparer.Ordinal)
        {
            ["set"] = set,
            ["assessment"] = assessment,
            ["candidate"] = attempt.Candidate,
            ["invitation"] = invitations[0].Id,
            ["link"] = link,
            ["rule"] = await Rule(team),
            ["member"] = team.Viewer,
            ["grader"] = team.Curator,
            ["attempt"] = attempt.Seat.Session,
            ["key"] = keys[0].Id,
            ["webhook"] = webhook!.Id,
            ["delivery"] = deliveries[0].Id,
            ["running"] = running.Candidate,
        };
        await AddLiveInterview(team, ids);
        return await AddSetStates(team, ids, invited.Candidate, item, asked);
    }

    /// <summary>Determines whether a method takes the ID of an entity that the team owns.</summary>
    public bool AreNamedBy(MethodInfo method) => method.GetParameters().Any(parameter =>
        _ids.ContainsKey(parameter.Name!) || parameter.Name is "id" or "question" or "questions" or "subject"
            or "import" or "applied" or "discarded" or "interviewIds" or "query" or "stageIds");

    /// <summary>Calls a method. Returns a command's outcome, a query's result, or null for "not found".</summary>
    public async Task<object?> Call(object service, MethodInfo method, Guid user, Guid teamId)
    {
        var values = method.GetParameters().Select(parameter => parameter.Name switch
        {
            "user" => user,
            "teamId" => teamId,
            "cancel" => Learner.Cancel,
            _ => Value(method, parameter),
        });
        var task = (Task)method.Invoke(service, [.. values])!;
        await task;
        var result = task.GetType().GetProperty(nameof(Task<object>.Result))!.GetValue(task);
        if (result is IUnion union)
        {
            // The default value of a result is no refusal, so a caller could take it for a success.
            Assert.True(union.Value is not null, $"{method.Name} returned neither a value nor a refusal.");
            result = union.Value;
        }

        return result is Refusal.NotFound ? null : result;
    }

    /// <summary>Re-scores a question, and gives it its first text back.</summary>
    private static async Task Correct(TestTeam team, Guid assessment, Question asked)
    {
        var corrected = team.Database.Bank.Put(SelfGraded.Ask(asked.Id, "A corrected wording"));
        var request = await team.Confirms(assessment, new(asked.ContentHash, corrected.ContentHash));
        await team.Database.Corrections.Apply(team.Curator, team.Id, assessment, request, "Why", Learner.Cancel);
        team.Database.Bank.Put(asked);
    }

    /// <summary>A question in review.</summary>
    private static async Task<Question> Item(TestTeam team)
    {
        var database = team.Database;
        var id = database.Own.NewIds().First();
        var item = database.Own.Parse(id, $"{id}: A question").Question!;
        await database.TeamQuestions.Save(team.Curator, team.Id, item, Learner.Cancel);
        await database.TeamQuestions.ApplyStep(
            team.Curator, team.Id, id, item.ContentHash, ReviewStep.SentToReview, "", Learner.Cancel);
        return item;
    }

    /// <summary>Creates a results link as the viewer, while they're temporarily a curator.</summary>
    private static async Task<Guid> Link(TestTeam team, Guid assessment)
    {
        var (teams, reports) = (team.Database.TeamStore, team.Database.Services.GetRequiredService<ReportLinks>());
        await teams.ChangeRole(team.Owner, team.Id, team.Viewer, TeamRole.Curator, Learner.Cancel);
        await reports.Share(team.Viewer, team.Id, assessment, days: 1, Learner.Cancel);
        await teams.ChangeRole(team.Owner, team.Id, team.Viewer, TeamRole.Viewer, Learner.Cancel);
        await team.Database.Services.GetRequiredService<ViewerAccess>()
            .SetAssessments(team.Owner, team.Id, team.Viewer, assessments: null, Learner.Cancel);
        return (await reports.ListForAssessment(team.Curator, team.Id, assessment, Learner.Cancel))![0].Id;
    }

    private static async Task<Guid> Rule(TestTeam team)
    {
        var rules = team.Database.JoinRules;
        await TestTeam.SignsIn(team.Database, team.Owner, $"owner@{CompanyOf(team).Domain}");
        await rules.Set(team.Owner, team.Id, CompanyOf(team), TeamRole.Viewer, Learner.Cancel);
        return (await rules.ListForTeam(team.Owner, team.Id, Learner.Cancel))![0].Id;
    }

    private static async Task<TeamThings> AddSetStates(
        TestTeam team, Dictionary<string, Guid> ids, Guid invited, Question item, Question asked)
    {
        var services = team.Database.Services;
        var set = ids["set"];
        ids["unused"] = (await team.Database.Sets.Create(team.Curator, team.Id, "Unused", Learner.Cancel)).Succeeded();
        var review = await team.Database.SetReviews.Find(team.Viewer, team.Id, set, Learner.Cancel);
        var pending = await services.GetRequiredService<SetUpdates>()
            .FindPending(team.Curator, team.Id, set, Learner.Cancel);
        var discarded = await services.GetRequiredService<SetDiscards>()
            .Discard(team.Curator, team.Id, set, pending!.Basis, Learner.Cancel);
        return new TeamThings(team, ids, invited, item, asked, review!.ContentHash)
        {
            Basis = pending.Basis,
            Discarded = discarded.Succeeded(),
        };
    }

    private static async Task AddLiveInterview(TestTeam team, Dictionary<string, Guid> ids)
    {
        var services = team.Database.Services;
        await services.GetRequiredService<LiveInterviews>()
            .Start(team.Reviewer, team.Id, ids["set"], new([team.Reviewer]) { Name = "Some Name" }, Learner.Cancel);
        var all = await services.GetRequiredService<Scorecards>().List(team.Owner, team.Id, new(), Learner.Cancel);
        (ids["interview"], ids["records"]) = (all![0].Id, all[0].Candidate.Assessment);
        ids["duplicate"] = ids["running"];
    }

    private static CompanySignIn CompanyOf(TestTeam team) => new("Company", $"{team.Id:n}.example");

    private object? Value(MethodInfo method, ParameterInfo parameter) => parameter.Name switch
    {
        "candidate" when method.Name is nameof(Candidates.Withdraw) or nameof(Candidates.UpdateInvitation) =>
            _invited,
        "candidate" when method.Name == nameof(Candidates.Extend) => _ids["running"],
        "set" when method.Name == nameof(SetLifecycle.Delete) => _ids["unused"],
        { } name when _ids.TryGetValue(name, out var id) => id,
        "id" => _item.Id,
        "question" => _item,
        "edits" => ImmutableArray.Create(new TeamQuestionEdit(_item, Basis: null)),
        "import" => new TeamQuestionImport(Team.Id, [], []),
        "fileName" => "backend.csv",
        "questions" => ImmutableArray.Create(_item),
        "correction" => new CorrectionRequest(_asked.ContentHash, Team.Database.Bank.Find(_asked.Id)!.ContentHash),
        "contentHash" when method.DeclaringType == typeof(Corrections) => _asked.ContentHash,
        "contentHash" when method.DeclaringType == typeof(SetReviews) => _draft,
        "contentHash" => _item.ContentHash,
        "name" or "title" or "comment" or "reason" or "notes" or "search" => "Some words",
        "change" when method.DeclaringType == typeof(CandidateScreens) => new ScreenChange(0),
        "filter" => new LiveInterviewFilter(),
        "query" => new CandidateQuery { Test = _ids["assessment"] },
        "stageIds" => new List<Guid> { _ids["candidate"], _ids["interview"] },
        "email" => "corrected@example.org",
        "request" => new NewLiveInterview([Team.Reviewer]) { Candidate = _ids["candidate"] },
        "panel" => new List<Guid> { Team.Reviewer },
        "scorecard" => new Scorecard([new([0])], Recommendation.Yes, "Some words"),
        "date" => _terms.KeepUntil.AddYears(1),
        "minutes" or "extraMinutes" => 45,
        "deadline" => null,
        "options" when parameter.ParameterType == typeof(InvitationChangeOptions) =>
            new InvitationChangeOptions(CanEmail: true, MayShortenDeadlines: false),
        "address" when method.DeclaringType == typeof(InvitationCopies) => "name@example.org",
        "address" => "https://hooks.example.org/",
        "assessments" or "secret" => null,
        "subject" => _ids["assessment"],
        "download" => Download.Results,
        "copy" => FileCopy.Team,
        "tracker" => Tracker.Greenhouse,
        "application" => new Application(Tracker.Ashby, "4711", "name@example.org", Address: null),
        "scopes" => ApiScopes.ReadResults,
        "page" or "size" or "number" or "version" or "from" or "maxCandidates" or "days" or "count" => 1,
        "company" => CompanyOf(Team),
        "after" => Activator.CreateInstance(parameter.ParameterType),
        "edit" => new AutosaveEdit(_item.Source, _item, DateTimeOffset.MinValue),
        "isWanted" or "isShown" or "isArchived" => true,
        "to" => null,
        "role" => TeamRole.Reviewer,
        "step" => ReviewStep.Commented,
        "decision" => Decision.Advance,
        "terms" => _terms,
        "first" => new FirstAssessment(TestTeam.Draft(new FixedPart(_asked.Id)), _terms),
        "letter" => new DecisionMailing(Decision.Advance, "Some words", [_ids["candidate"]]),
        "sample" => new Email($"{Team.Curator:n}@example.org", "Some words", "Some words"),
        "wanted" => NoticeKinds.None,
        "index" => 0,
        "draft" => SetDefinition.Empty,
        "basis" when method.DeclaringType == typeof(TeamQuestionStore) => _item.ContentHash,
        "basis" when method.DeclaringType == typeof(TeamQuestionHistories) => _item.Source,
        "basis" or "source" when method.DeclaringType == typeof(TeamQuestionAutosave) => _item.Source,
        "basis" when method.DeclaringType == typeof(SetDiscards) => Basis,
        "update" => new SetUpdateRequest(Basis),
        "applied" => new AppliedUpdate(Team.Id, Guid.Empty, []),
        "discarded" => Discarded,
        "basis" or "changed" or "imported" => new SetDraft("Some words", SetDefinition.Empty),
        "importedSet" => new ImportedSet(new SetDraft("Some words", SetDefinition.Empty)),
        "people" => new List<NewCandidate> { new("Some Name", "name@example.org") },
        "inviting" => new InvitationRequest([new("Other Name", "other@example.org")]) { Name = "Some words" },
        "candidates" or "candidateIds" or "testRecordIds" => new List<Guid> { _ids["candidate"] },
        "interviewIds" when method.Name == nameof(CandidateDecisions.DecideStages) => new List<Guid>(),
        "interviewIds" => new List<Guid> { _ids["interview"] },
        "points" => 1.0,
        "slot" or "estimate" => 0,
        "grade" or "givenGrade" => new RubricGrade(0, []),
        var name => throw new InvalidOperationException($"What is a {name}?"),
    };
}
