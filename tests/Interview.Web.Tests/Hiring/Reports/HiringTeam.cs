using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Visitors;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Reports;

/// <summary>A test driver for a team and its owner's browser.</summary>
internal sealed class HiringTeam
{
    private readonly TeamApp _app;
    private readonly Guid _owner;

    private HiringTeam(TeamApp app, HttpClient browser, Guid owner, Guid id)
    {
        (_app, Browser, _owner, Id) = (app, browser, owner, id);
    }

    public HttpClient Browser { get; }

    public Guid Id { get; }

    public Guid Owner => _owner;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static async Task<HiringTeam> Create(TeamApp app)
    {
        var (browser, owner) = await app.Register();
        var id = await app.Services.GetRequiredService<TeamStore>().Create(owner, "Payments", Cancel);
        return new HiringTeam(app, browser, owner, id.Succeeded());
    }

    /// <summary>The browser of a new member.</summary>
    public async Task<HttpClient> Gets(TeamRole role) => (await Joins(role)).Browser;

    /// <summary>Saves a team question and returns its ID.</summary>
    /// <param name="file">The contents of a question file.</param>
    /// <param name="known">The ID of the question to update, or null to create one.</param>
    public async Task<string> Writes(string file, string? known = null)
    {
        var texts = _app.Services.GetRequiredService<OwnQuestions>();
        var questionStore = _app.Services.GetRequiredService<TeamQuestionStore>();
        var id = known ?? texts.NewIds().First();
        var question = texts.Parse(id, TeamQuestionText.WithId(id, TeamQuestionText.WithoutId(file))).Question!;
        (await questionStore.Save(_owner, Id, question, Cancel)).Succeeded();
        return id;
    }

    /// <summary>Publishes a set with one point per question, and returns its ID.</summary>
    public async Task<Guid> Publishes(params string[] questions)
    {
        var sets = _app.Services.GetRequiredService<QuestionSets>();
        var set = (await sets.Create(_owner, Id, "Senior", Cancel)).Succeeded();
        var section = new SetSection(
            "Core", 1, 60, IsShuffled: false, [.. questions.Select(question => new FixedPart(question))]);
        await sets.Save(_owner, Id, set, "Senior", new SetDefinition([section], []), Cancel);
        Assert.Empty((await sets.Publish(_owner, Id, set, Cancel))!.Faults);
        return set;
    }

    /// <summary>Creates an assessment with one point per question, and returns its URL.</summary>
    public async Task<string> Assesses(params string[] questions)
    {
        var set = await Publishes(questions);
        var now = TestClock.Start;
        var terms = new AssessmentTerms
        {
            Title = "Senior engineer",
            OpensAt = now.AddDays(-1),
            ClosesAt = now.AddDays(7),
            KeepUntil = now.AddDays(90),
            Minutes = 60,
        };
        var assessment = await _app.Services.GetRequiredService<Assessments>()
            .Create(_owner, Id, set, 1, terms, Cancel);
        return $"/teams/{Id}/assessments/{assessment.Succeeded()}";
    }

    /// <summary>Invites a candidate and returns their link's key.</summary>
    public async Task<string> Invites(string assessment, string name, string email = "")
    {
        var links = (await _app.Services.GetRequiredService<IdempotentInvitations>().InviteAll(
            _owner, Id, Guid.Parse(assessment.Split('/')[^1]), [new NewCandidate(name, email)], Cancel)).Succeeded();
        return links!.Single().Key;
    }

    /// <summary>Submits a new candidate's answers and returns the report's URL.</summary>
    public async Task<string> AddAttempt(string assessment, string name, params string[] answers)
    {
        var candidate = await Answers(await Invites(assessment, name), answers);
        return $"{assessment}/candidates/{candidate}/report";
    }

    /// <summary>Submits an invited candidate's answers and returns the candidate's ID.</summary>
    public async Task<Guid> Answers(string key, params string[] answers) =>
        await Answers(await _app.Services.GetRequiredService<VisitorAccounts>().Create(Cancel), key, answers);

    /// <summary>Submits an invited candidate's answers from the given browser.</summary>
    public async Task<Guid> Answers(Guid browser, string key, params string[] answers)
    {
        var seats = _app.Services.GetRequiredService<AssessmentSeats>();
        var sessions = _app.Services.GetRequiredService<QuizSessions>();
        var candidate = (await seats.Start(key, browser, Cancel)).Succeeded();
        var (learner, session) = (await seats.Find(browser, candidate, Cancel))!;
        foreach (var (index, answer) in answers.Index())
        {
            var saved = await sessions.Answer(
                new Submission(learner, session, index, 1, answer, Confidence: null), Cancel);
            saved.Succeeded();
        }

        await sessions.Finish(learner, session, Cancel);
        return candidate;
    }

    /// <summary>Creates a shared link to the results, and returns its URL.</summary>
    public async Task<string> Shares(string assessment)
    {
        var key = (await _app.Services.GetRequiredService<ReportLinks>().Share(
            _owner, Id, Guid.Parse(assessment.Split('/')[^1]), days: 1, Cancel)).Succeeded();
        return $"/reports/{key}";
    }

    /// <summary>A new member. A viewer gets all assessments.</summary>
    public async Task<(HttpClient Browser, Guid User)> Joins(TeamRole role)
    {
        var member = await _app.Register();
        var teams = _app.Services.GetRequiredService<TeamStore>();
        var key = await teams.Invite(_owner, Id, role, Cancel);
        Assert.Equal(Id, await teams.Join(member.User, key!, Cancel));
        await _app.Services.GetRequiredService<ViewerAccess>().SetAssessments(_owner, Id, member.User, null, Cancel);
        return member;
    }
}
