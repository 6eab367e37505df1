using System.Collections.Immutable;
using Interview.Data.Accounts;
using Interview.Data.Bookmarks;
using Interview.Data.Drafts;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Mocks;
using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Visitors;
using Interview.EndToEnd.Tests.App;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.EndToEnd.Tests.Formats;

/// <summary>
/// Creates mock interview and hiring data through the services. The pages have their own browser tests.
/// </summary>
internal sealed class Company(IServiceProvider services)
{
    private const string Item = """
        ---
        title: Two of three
        kind: true-false
        topic: replication/quorum
        level: 2
        answer: true
        ---

        Both quorums share a replica.

        """;

    private const string Choice = """
        ---
        title: A retried payment
        kind: single-choice
        topic: replication/quorum
        level: 2
        ---

        Which change makes a retried payment safe?


        """;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async Task UseAll()
    {
        var (owner, colleague) = (await Register(), await Register());
        await Rehearse(owner);
        await GetService<UserActions>().Perform(UserAction.ConfirmEmail, owner, by: null, Cancel);
        Assert.Equal(
            new Done(),
            await GetService<UserActions>().Perform(UserAction.MakeOperator, owner, by: null, Cancel));
        Assert.Equal(new Done(), await SavePicture(owner));
        Assert.NotNull(await GetService<FormDrafts>().Write(
            owner, "/bookmarks#", new Draft("""{"note":["Ask"]}""", 0), Cancel));

        await GetService<SavedItemStore>().Bookmark(owner, "guide/replication/lag", isBookmarked: true, Cancel);
        await GetService<SavedItemStore>().Bookmark(owner, "guide/replication/lag", isBookmarked: false, Cancel);

        var teams = GetService<TeamStore>();
        var team = (await teams.Create(owner, "Payments", Cancel)).Succeeded();
        Assert.NotNull(await teams.Join(
            colleague, (await teams.Invite(owner, team, TeamRole.Curator, Cancel))!, Cancel));
        Assert.NotNull(await teams.Invite(owner, team, TeamRole.Viewer, Cancel));
        await LetColleaguesJoin(owner, team);
        var asked = await Publish(owner, colleague, team, GetService<OwnQuestions>().NewIds().First(), Item);
        var assessment = await Assess(owner, team, asked.Id);
        await Connect(owner, team, assessment);
        var candidate = await Answer(owner, team, assessment);

        await GradeWrittenAnswer(owner, team);
        (await GetService<GradingTeams>().SetGrader(
            owner, team, assessment, colleague, isWanted: true, Cancel)).Succeeded();
        (await GetService<Estimates>().Save(owner, team, assessment, slot: 0, estimate: 7, Cancel)).Succeeded();
        (await GetService<CandidateDecisions>().Decide(
            owner, team, candidate, Decision.Advance, "Clear", Cancel)).Succeeded();
        (await GetService<ReportLinks>().Share(owner, team, assessment, days: 7, Cancel)).Succeeded();
        var corrected = Item.Replace("answer: true", "answer: false", StringComparison.Ordinal);
        var today = await Publish(owner, colleague, team, asked.Id, corrected);
        (await GetService<Corrections>().Apply(
            owner, team, assessment, new(asked.ContentHash, today.ContentHash), "The key was wrong", Cancel))
            .Succeeded();
        await CountGroups(owner, team, assessment);
        await HoldInterview(owner, team, assessment, candidate);
        await UpdateTest(owner, colleague, team);
        await UpdateTestTwice(owner, colleague, team);
    }

    /// <summary>Fixes a typo, and adds the correct option again in other words, after two people answered.</summary>
    private async Task UpdateTest(Guid owner, Guid colleague, Guid team)
    {
        const string Asked = "- [x] Send an idempotency key\n- [ ] Raise the timeuot\n- [ ] Add a replica\n";
        const string Edited = "- [ ] Raise the timeout\n- [ ] Add a replica\n- [x] Send the same idempotency key\n";
        var id = GetService<OwnQuestions>().NewIds().First();
        await Publish(owner, colleague, team, id, Choice + Asked);
        var test = await Assess(owner, team, id);
        var set = (await GetService<Assessments>().Find(owner, team, test, Cancel))!.Set;
        var ann = await Choose(owner, team, test, "Ann", option: 0);
        var bob = await Choose(owner, team, test, "Bob", option: 1);
        await Publish(owner, colleague, team, id, Choice + Edited);
        var pending = await GetService<SetUpdates>().FindPending(owner, team, set, Cancel);
        var request = new SetUpdateRequest(pending!.Basis);
        (await GetService<SetUpdates>().Apply(owner, team, set, request, Cancel)).Succeeded();
        var current = await GetService<Assessments>().FindCurrent(owner, team, test, Cancel);
        await TalkThrough(owner, team, await Choose(owner, team, current!.Id, "Cy", option: 2));
        await GetService<CandidateDecisions>().Decide(owner, team, ann, Decision.Decline, "By the score", Cancel);
        await GetService<CandidateDecisions>().Decide(owner, team, bob, Decision.Advance, "By the score", Cancel);
    }

    /// <summary>Turns a question around after Di answered correctly, and changes its key in a second update.</summary>
    private async Task UpdateTestTwice(Guid owner, Guid colleague, Guid team)
    {
        const string Asked = "- [x] Send an idempotency key\n- [ ] Send a new request ID\n";
        const string Rekeyed = "- [ ] Send an idempotency key\n- [x] Send a new request ID\n";
        var opposite = Choice.Replace("payment safe?", "payment unsafe?", StringComparison.Ordinal);
        var id = GetService<OwnQuestions>().NewIds().First();
        await Publish(owner, colleague, team, id, Choice + Asked);
        var test = await Assess(owner, team, id);
        var set = (await GetService<Assessments>().Find(owner, team, test, Cancel))!.Set;
        await Choose(owner, team, test, "Di", option: 0);
        foreach (var text in new[] { opposite + Asked, opposite + Rekeyed })
        {
            await Publish(owner, colleague, team, id, text);
            var pending = await GetService<SetUpdates>().FindPending(owner, team, set, Cancel);
            var request = new SetUpdateRequest(pending!.Basis);
            (await GetService<SetUpdates>().Apply(owner, team, set, request, Cancel)).Succeeded();
        }
    }

    private async Task<Guid> Choose(Guid user, Guid team, Guid test, string name, int option)
    {
        var person = new NewCandidate(name, $"{name.ToLowerInvariant()}@example.org");
        var link = (await GetService<IdempotentInvitations>().InviteAll(
            user, team, test, [person], Cancel)).Succeeded()[0];
        var browser = await GetService<VisitorAccounts>().Create(Cancel);
        var candidate = (await GetService<AssessmentSeats>().Start(link.Key, browser, Cancel)).Succeeded();
        var seat = (await GetService<AssessmentSeats>().Find(browser, candidate, Cancel))!;
        await GetService<QuizSessions>().Answer(
            new Submission(seat.Learner, seat.Session, 0, 1, $"{option}", Confidence: null), Cancel);
        await GetService<QuizSessions>().Finish(seat.Learner, seat.Session, Cancel);
        return candidate;
    }

    private async Task HoldInterview(Guid owner, Guid team, Guid assessment, Guid candidate)
    {
        var set = (await GetService<Assessments>().Find(owner, team, assessment, Cancel))!.Set;
        var interviews = GetService<LiveInterviews>();
        var id = (await interviews.Start(owner, team, set, new([owner]) { Name = "Other Name" }, Cancel)).Succeeded();
        var interview = (await GetService<Scorecards>().List(owner, team, new(id), Cancel))![0];
        await GetService<CandidateScreens>().ShowBoard(owner, team, id, isShown: true, Cancel);
        await GetService<CandidateScreens>().SaveBoard(interview.Key!, new("{}", 0), Cancel);
        var kit = (await GetService<LiveInterviewKits>().GetForInterview(owner, team, id, Cancel))!;
        var card = new Scorecard([.. kit.Questions.Select(_ => new ScorecardAnswer([0]))], Recommendation.Yes, "Clear");
        (await GetService<Scorecards>().Submit(owner, team, id, card, Cancel)).Succeeded();
        await GetService<InterviewDecisions>().Decide(owner, team, [id], Decision.Advance, "Clear", Cancel);
        await GetService<CandidateProfiles>().Merge(owner, team, candidate, interview.Candidate.Id, Cancel);
    }

    private async Task TalkThrough(Guid owner, Guid team, Guid candidate)
    {
        var request = new NewLiveInterview([owner]) { Candidate = candidate };
        var id = (await GetService<LiveInterviews>().StartAboutTest(owner, team, request, Cancel)).Succeeded();
        var card = new Scorecard([new ScorecardAnswer([0], "Gave the reason")], Recommendation.No, "Guessed");
        (await GetService<Scorecards>().Submit(owner, team, id, card, Cancel)).Succeeded();
    }

    private async Task CountGroups(Guid owner, Guid team, Guid assessment)
    {
        var person = new NewCandidate("Third Name", "third@example.org") { ExternalId = "4711" };
        var (id, key) =
            (await GetService<IdempotentInvitations>().InviteAll(
                owner, team, assessment, [person], Cancel)).Succeeded()[0];
        (await GetService<CandidateDecisions>().Decide(
            owner, team, id, Decision.Decline, "No answer", Cancel)).Succeeded();
        await GetService<DecisionMessages>().Send(owner, team, new(Decision.Decline, "Sorry", [id]), Cancel);
        (await GetService<DemographicSurveys>().Submit(
            key, ImmutableDictionary<string, string>.Empty.Add("gender", "Woman"), Cancel)).Succeeded();
    }

    private async Task LetColleaguesJoin(Guid owner, Guid team)
    {
        await using var scope = services.CreateAsyncScope();
        var accounts = scope.ServiceProvider.GetRequiredService<UserManager<Account>>();
        var login = new UserLoginInfo("Company", $"{owner:n}", "Company");
        Assert.True((await accounts.AddLoginAsync((await accounts.FindByIdAsync($"{owner}"))!, login)).Succeeded);
        var signIn =
            await GetService<SignIns>().Begin(owner, visitor: null, replaced: null, "Firefox on Linux", Cancel);
        await GetService<JoinRules>().Apply(signIn, "Company", login.ProviderKey, "owner@company.example", Cancel);
        (await GetService<JoinRules>().Set(
            owner, team, new CompanySignIn("Company", "company.example"), TeamRole.Viewer, Cancel)).Succeeded();
    }

    private async Task Rehearse(Guid user)
    {
        var mocks = GetService<MockSessions>();
        var id = await mocks.Create(user, "url-shortener", InterviewLevel.Senior, 45, partner: null, Cancel);
        (await mocks.Add(user, id, _ => [new MockStarted(GradingVersion: "")], Cancel)).Succeeded();
        foreach (var text in new[] { "Written over", "Reads: 4,200/s" })
        {
            var saved =
                await GetService<MockDocuments>().Write(user, id, MockDocument.Notes, text, basedOn: null, Cancel);
            saved.Succeeded();
        }
    }

    private Task<Result<Done>> SavePicture(Guid user) => GetService<OwnQuestions>().Add(
        user,
        [],
        ImmutableDictionary<string, ReadOnlyMemory<byte>>.Empty.Add("a.png", new byte[] { 1, 2, 3 }),
        Cancel);

    /// <summary>Creates a question as one member and publishes it as another.</summary>
    private async Task<Question> Publish(Guid author, Guid reader, Guid team, string id, string text)
    {
        await GetService<TeamStore>().RequireApproval(author, team, isWanted: true, Cancel);
        var questionStore = GetService<TeamQuestionStore>();
        var read = GetService<OwnQuestions>().Parse(
            id, text.Replace("title:", $"id: {id}\ntitle:", StringComparison.Ordinal));
        Assert.True(read.Question is not null, read.Problem);
        (await questionStore.Save(author, team, read.Question, Cancel)).Succeeded();
        var hash = read.Question.ContentHash;
        (await questionStore.ApplyStep(author, team, id, hash, ReviewStep.SentToReview, "", Cancel)).Succeeded();
        (await questionStore.ApplyStep(reader, team, id, hash, ReviewStep.Published, "", Cancel)).Succeeded();

        // Otherwise, sets would need approval, too.
        await GetService<TeamStore>().RequireApproval(author, team, isWanted: false, Cancel);
        return read.Question;
    }

    private async Task<Guid> Assess(Guid user, Guid team, string question)
    {
        var sets = GetService<QuestionSets>();
        var set = (await sets.Create(user, team, "Senior", Cancel)).Succeeded();
        var section = new SetSection("Core", 1, 60, IsShuffled: false, [new FixedPart(question)]);
        (await sets.Save(user, team, set, "Senior", new SetDefinition([section], []), Cancel)).Succeeded();
        Assert.Empty((await sets.Publish(user, team, set, Cancel))!.Faults);
        var now = DateTimeOffset.UtcNow;
        var terms = new AssessmentTerms
        {
            Title = "Senior engineer",
            OpensAt = now.AddDays(-1),
            ClosesAt = now.AddDays(7),
            KeepUntil = now.AddDays(90),
            Minutes = 60,
        };
        return (await GetService<Assessments>().Create(user, team, set, 1, terms, Cancel)).Succeeded();
    }

    private async Task Connect(Guid user, Guid team, Guid assessment)
    {
        (await GetService<ApiKeys>().Create(user, team, "Tracker", ApiScopes.ReadResults, Cancel)).Succeeded();
        (await GetService<WebhookEndpoints>().Add(user, team, "https://hooks.example.org/", Cancel)).Succeeded();
        var inviting = new InvitationRequest([new NewCandidate("First Name", "first@example.org")])
        {
            Name = "request",
            WantsEmails = true,
            CanEmail = true,
        };
        (await GetService<IdempotentInvitations>().Invite(user, team, assessment, inviting, Cancel)).Succeeded();
    }

    private async Task GradeWrittenAnswer(Guid user, Guid team)
    {
        var assessment = await Assess(user, team, Repository.Bank.Questions.OfType<OpenQuestion>().First().Id);
        await Answer(user, team, assessment, OpenQuestion.Submission("", "I'd use an outbox."));
        var grade = new RubricGrade(0, [0]) { Comment = "Clear" };
        (await GetService<BlindGrading>().GradeNext(user, team, assessment, grade, Cancel)).Succeeded();
    }

    /// <summary>Takes the assessment, switching devices partway through.</summary>
    private async Task<Guid> Answer(Guid user, Guid team, Guid assessment, string? answer = null)
    {
        var seats = GetService<AssessmentSeats>();
        var links = (await GetService<IdempotentInvitations>().InviteAll(
            user, team, assessment, [new NewCandidate("Second Name", "second@example.org")], Cancel)).Succeeded();
        var key = links!.Single().Key;
        var visitors = GetService<VisitorAccounts>();
        (await seats.Start(key, await visitors.Create(Cancel), Cancel)).Succeeded();
        var browser = await visitors.Create(Cancel);
        var candidate = (await seats.Continue(key, browser, Cancel)).Succeeded();
        var seat = (await seats.Find(browser, candidate, Cancel))!;
        if (answer is not null)
        {
            await GetService<QuizSessions>()
                .Answer(new Submission(seat.Learner, seat.Session, 0, 1, answer, null), Cancel);
        }

        Assert.Equal(
            new Done(), await GetService<QuizSessions>().Finish(seat.Learner, seat.Session, Cancel));
        return candidate;
    }

    private async Task<Guid> Register()
    {
        var id = await GetService<VisitorAccounts>().Create(Cancel);
        await using var scope = services.CreateAsyncScope();
        var created = await scope.ServiceProvider.GetRequiredService<UserManager<Account>>().CreateAsync(
            new Account { Id = id, Email = $"{id:n}@example.org" }, "a long enough Password 1");
        Assert.True(created.Succeeded);
        return id;
    }

    private T GetService<T>()
        where T : notnull => services.GetRequiredService<T>();
}
