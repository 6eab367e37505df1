using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Visitors;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.SingleChoice;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Benchmarks.Learners;

/// <summary>
/// A finished hiring round with a passing score. Each candidate has answered 2 written questions that two
/// reviewers have graded, 2 random choice questions, and fixed ones for the rest.
/// </summary>
internal sealed class HiringRound(
    IServiceProvider services, CancellationToken cancel, int questions = HiringRound.DefaultQuestions)
{
    public const int DefaultQuestions = 16;

    private const int Written = 2;

    private static readonly string Text = string.Concat(Enumerable.Repeat("I'd write both to an outbox first. ", 20));

    private readonly Random _random = new(1);
    private readonly List<Guid> _members = [];
    private Guid _team;
    private Guid _assessment;
    private int _invited;

    public string TeamUrl => $"/teams/{_team}";

    public string RankingUrl => $"/teams/{_team}/assessments/{_assessment}";

    public string CandidatesUrl => $"/teams/{_team}/candidates";

    public string ResultsUrl => $"/api/v1/assessments/{_assessment}/results";

    /// <summary>Simulates the round and returns the URL of its ranking.</summary>
    public async Task<string> Play(QuestionBank bank, int candidates)
    {
        await CreateTeam();
        var asked = bank.Questions.OfType<OpenQuestion>().Take(Written)
            .Concat<Question>(bank.Questions.OfType<SingleChoiceQuestion>().Take(questions - Written - 2));
        SetPart[] parts =
            [.. asked.Select(
                question => new FixedPart(question.Id)), new DrawnPart(2, "replication", 1, 5, "single-choice")];
        _assessment = (await HiringTeam.Assess(services, _members[0], _team, parts, cancel))!.Value;
        await GetService<GradingTeams>().SetOneReviewer(_members[0], _team, _assessment, isWanted: false, cancel);
        foreach (
            var (member, slot) in _members.SelectMany(_ => Enumerable.Range(0, questions), (one, slot) => (one, slot)))
        {
            await GetService<Estimates>().Save(member, _team, _assessment, slot, _random.Next(2, 6), cancel);
        }

        await AddCandidates(candidates);
        return RankingUrl;
    }

    public async Task<string?> CreateApiKey() =>
        (await GetService<ApiKeys>().Create(
            _members[0], _team, "Benchmark", ApiScopes.ReadResults, cancel)).Succeeded();

    public async Task<string> GetSetUrl() =>
        $"{TeamUrl}/sets/{(await GetService<Assessments>().Find(_members[0], _team, _assessment, cancel))!.Set}";

    public Task<AssessmentOverview?> LoadOverview() =>
        GetService<AssessmentReports>().GetOverview(_members[0], _team, _assessment, cancel);

    /// <summary>Previews a question's exclusion and applies it, as its dialog does.</summary>
    public async Task Exclude(string contentHash)
    {
        var request = new CorrectionRequest(contentHash, contentHash) { LeavesOut = true };
        var corrections = GetService<Corrections>();
        await corrections.Preview(_members[0], _team, _assessment, request, cancel);
        var result = await corrections.Apply(_members[0], _team, _assessment, request, "It's ambiguous", cancel);
        if (result is Refusal refusal)
        {
            throw new NotMeasuredException($"The question was not excluded: {refusal.Message}");
        }
    }

    /// <summary>Has more candidates finish, and grades their answers.</summary>
    public async Task AddCandidates(int count)
    {
        var people = Enumerable.Range(_invited + 1, count)
            .Select(number => new NewCandidate($"Candidate {number}", $"candidate-{number}@example.org"));
        foreach (var link in (await GetService<IdempotentInvitations>().InviteAll(
            _members[0], _team, _assessment, [.. people], cancel)).Succeeded())
        {
            await TakeAssessment(link.Key);
        }

        _invited += count;
    }

    private async Task CreateTeam()
    {
        _members.Add(await HiringTeam.Register(services, HiringTeam.Owner, cancel));
        _team = (await GetService<TeamStore>().Create(_members[0], "Team", cancel)).Succeeded();
        foreach (var number in Enumerable.Range(1, 2))
        {
            _members.Add(await HiringTeam.Register(services, $"reviewer-{number}@example.org", cancel));
            var key = await GetService<TeamStore>().Invite(_members[0], _team, TeamRole.Reviewer, cancel);
            await GetService<TeamStore>().Join(_members[^1], key!, cancel);
        }
    }

    private async Task TakeAssessment(string key)
    {
        var browser = await GetService<VisitorAccounts>().Create(cancel);
        var candidate = await GetService<AssessmentSeats>().Start(key, browser, cancel);
        var (learner, session) = (await GetService<AssessmentSeats>().Find(browser, candidate.Succeeded(), cancel))!;
        foreach (var index in Enumerable.Range(0, questions))
        {
            var text = index < Written ? OpenQuestion.Submission("", Text) : $"{_random.Next(2)}";
            await GetService<QuizSessions>()
                .Answer(new Submission(learner, session, index, 1, text, Confidence: null), cancel);
        }

        await GetService<QuizSessions>().Finish(learner, session, cancel);
        foreach (
            var (member, index) in _members.Skip(1)
                .SelectMany(_ => Enumerable.Range(0, Written), (one, at) => (one, at)))
        {
            await GetService<BlindGrading>()
                .SaveGrade(member, _team, _assessment, session, new(index, [_random.Next(2)]), cancel);
        }
    }

    private T GetService<T>()
        where T : notnull => services.GetRequiredService<T>();
}
