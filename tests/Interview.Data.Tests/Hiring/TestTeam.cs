using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Writing;
using Interview.Questions;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring;

/// <summary>A test driver for a team with a member in each role.</summary>
internal sealed class TestTeam
{
    private readonly Dictionary<TeamRole, Guid> _members;

    private TestTeam(Database database, Guid id, Dictionary<TeamRole, Guid> members)
    {
        (Database, Id, _members) = (database, id, members);
    }

    public Database Database { get; }

    public Guid Id { get; }

    public Guid Owner => _members[TeamRole.Owner];

    public Guid Curator => _members[TeamRole.Curator];

    public Guid Reviewer => _members[TeamRole.Reviewer];

    public Guid Viewer => _members[TeamRole.Viewer];

    public static async Task<TestTeam> Create(Database database)
    {
        var members = new Dictionary<TeamRole, Guid>();
        foreach (var role in Enum.GetValues<TeamRole>())
        {
            members[role] = await Account(database);
        }

        return await Create(database, members);
    }

    /// <summary>Another team with the same members.</summary>
    public Task<TestTeam> Again() => Create(Database, _members);

    /// <summary>Creates an account and returns its ID.</summary>
    public static async Task<Guid> Account(Database database)
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        await database.Register(user);
        return user;
    }

    /// <summary>Signs in with a provider-verified email, and returns the number of teams joined.</summary>
    public static async Task<int> SignsIn(
        Database database, Guid user, string? email, string provider = "Company")
    {
        var key = $"{user:n}";
        await database.Change(user, (accounts, account) =>
            accounts.AddLoginAsync(account, new UserLoginInfo(provider, key, provider)));
        var signIn = await database.SignIn(user);
        return await database.JoinRules.Apply(signIn, provider, key, email, Learner.Cancel);
    }

    /// <summary>The member with a role.</summary>
    public Guid As(TeamRole role) => _members[role];

    private static async Task<TestTeam> Create(Database database, Dictionary<TeamRole, Guid> members)
    {
        var owner = members[TeamRole.Owner];
        var id = (await database.TeamStore.Create(owner, "Payments", Learner.Cancel)).Succeeded();
        foreach (var (role, member) in members.Where(member => member.Key != TeamRole.Owner))
        {
            var key = await database.TeamStore.Invite(owner, id, role, Learner.Cancel);
            await database.TeamStore.Join(member, key!, Learner.Cancel);
        }

        // Use a legacy viewer, who sees all assessments.
        await using var db = database.Context();
        await db.Members.Where(row => row.TeamId == id)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Assessments, (string?)null), Learner.Cancel);

        // Like a legacy team, this one requires approval for questions but not for sets.
        await db.Teams.Where(row => row.Id == id)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.SkipsQuestionApproval, false), Learner.Cancel);
        return new TestTeam(database, id, members);
    }

    /// <summary>Creates or updates a question, and publishes it as a second member.</summary>
    public async Task<Question> Writes(string keys, string body, string? known = null)
    {
        var question = Parse(keys, body, known ?? Database.Own.NewIds().First());
        await Database.TeamQuestions.Save(Curator, Id, question, Learner.Cancel);
        await Approves(question);
        return question;
    }

    public Question Parse(string keys, string body, string id)
    {
        var text = $"---\nid: {id}\ntitle: Leaders\n{keys}\ntopic: consensus/raft\nlevel: 3\n---\n\n{body}\n";
        var reading = Database.Own.Parse(id, text);
        Assert.Null(reading.Problem);
        return reading.Question!;
    }

    /// <summary>Sends a draft for review, and publishes it as a second member.</summary>
    public async Task Approves(Question question)
    {
        await Database.TeamQuestions.ApplyStep(
            Curator, Id, question.Id, question.ContentHash, ReviewStep.SentToReview, "", Learner.Cancel);
        (await Database.TeamQuestions.ApplyStep(
            Reviewer, Id, question.Id, question.ContentHash, ReviewStep.Published, "", Learner.Cancel)).Succeeded();

        // IDs are time-ordered.
        Database.Clock.Advance(TimeSpan.FromMilliseconds(1));
    }

    /// <summary>Publishes a set that asks some questions, for a point each.</summary>
    public async Task<Guid> Publishes(params SetPart[] parts)
    {
        var set = (await Database.Sets.Create(Curator, Id, "Senior", Learner.Cancel)).Succeeded();
        var draft = new SetDefinition([new SetSection("Core", 1, 30, IsShuffled: false, [.. parts])], []);
        await Database.Sets.Save(Curator, Id, set, "Senior", draft, Learner.Cancel);
        var check = await Database.Sets.Publish(Curator, Id, set, Learner.Cancel);
        Assert.Empty(check!.Faults);
        return set;
    }

    /// <summary>Sets up an assessment of the first version of a set, in which each answer needs two grades.</summary>
    public async Task<Guid> Assesses(Guid set, AssessmentTerms? terms = null)
    {
        var created = await Database.Assessments.Create(Curator, Id, set, 1, terms ?? Terms(Database), Learner.Cancel);
        await Database.Services.GetRequiredService<ITransactionRunner>().Run(
            db => db.Assessments.Where(row => row.Id == created.Succeeded())
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.HasOneReviewer, false)),
            Learner.Cancel);
        return created.Succeeded();
    }

    /// <summary>A set that asks some questions, for a point each.</summary>
    public static SetDraft Draft(params SetPart[] parts) =>
        new("Senior", new SetDefinition([new SetSection("Core", 1, 30, IsShuffled: false, [.. parts])], []));

    public async Task<Result<Done>> Grades(Guid member, Guid candidate, RubricGrade grade)
    {
        await using var db = Database.Context();
        var row = await db.Candidates.SingleAsync(other => other.Id == candidate, Learner.Cancel);
        return await Database.Services.GetRequiredService<BlindGrading>()
            .SaveGrade(member, Id, row.AssessmentId, row.SessionId!.Value, grade, Learner.Cancel);
    }

    /// <summary>Confirms every member's email address.</summary>
    public async Task ConfirmsAddresses()
    {
        var members = _members.Values.ToList();
        await Database.Services.GetRequiredService<ITransactionRunner>().Run(
            db => db.Accounts.Where(row => members.Contains(row.Id))
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.EmailConfirmed, true)),
            Learner.Cancel);
    }

    /// <summary>Invites a candidate.</summary>
    public async Task<CandidateLink> Invites(Guid assessment, int extraMinutes = 0)
    {
        var person = new NewCandidate("Some Name", "name@example.org", extraMinutes);
        return (await Database.Repeatable.InviteAll(
            Curator, Id, assessment, [person], Learner.Cancel)).Succeeded().Single();
    }

    /// <summary>Returns the candidates table as a member sees it.</summary>
    public async Task<CandidateList> ListCandidates(Guid user, CandidateQuery? query = null) =>
        (await Database.Services.GetRequiredService<CandidateLists>()
            .ListPage(user, Id, query ?? new(), Learner.Cancel))!;

    /// <summary>Counts emails against the team's limit. Returns false if they exceed it.</summary>
    public async Task<bool> Emails(int count, IServiceProvider? server = null)
    {
        var result = await (server ?? Database.Services).GetRequiredService<TeamAuthorizer>().Write<bool>(
            Curator,
            Id,
            TeamRight.Curate,
            async context => await InvitationEmails.TryReserveQuota(context, count),
            Learner.Cancel);
        return result.Succeeded();
    }

    /// <summary>Returns terms for a 30-minute assessment that's open for a week.</summary>
    public static AssessmentTerms Terms(Database database) => new()
    {
        Title = "Senior engineer",
        OpensAt = database.Clock.Now,
        ClosesAt = database.Clock.Now.AddDays(7),
        KeepUntil = database.Clock.Now.AddDays(90),
        Minutes = 30,
    };
}
