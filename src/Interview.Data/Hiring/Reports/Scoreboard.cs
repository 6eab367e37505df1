using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Model;
using Interview.Practice.Hiring;
using Interview.Practice.Scoring;

namespace Interview.Data.Hiring.Reports;

/// <summary>All attempts at an assessment, as one reader may see them.</summary>
/// <remarks>
/// Until a grader has graded an attempt, they see neither others' grades for it nor the candidate's name. Members who
/// can invite always see names. Until an interviewer has submitted their scorecard, they don't see the decision.
/// </remarks>
internal sealed class Scoreboard
{
    private readonly TeamContext _reader;
    private readonly bool _isBlindGrader;
    private readonly TimeSpan _limit;
    private readonly CohortView _view;

    /// <summary>The candidates for whom the reader, as an interviewer, has yet to submit a scorecard.</summary>
    private readonly HashSet<Guid> _unscored;

    private Scoreboard(TeamContext reader, bool isBlindGrader, int minutes, Cohort cohort, HashSet<Guid> unscored)
    {
        _unscored = unscored;
        _reader = reader;
        _isBlindGrader = isBlindGrader;
        _limit = TimeSpan.FromMinutes(minutes);
        Cohort = cohort;
        var hidesGrades = isBlindGrader && cohort.AwaitingGrades.Any(IsBlind);
        var hidesNames = hidesGrades && !reader.Role.Allows(TeamRight.Curate);
        _view = cohort.GetView(new CohortViewKey(BlindGrader: hidesGrades ? reader.User : null, hidesNames, minutes));
    }

    public Cohort Cohort { get; }

    public ScoreScale Scale => Cohort.Scale;

    /// <summary>The candidates' attempts, unordered and with all grades.</summary>
    public IEnumerable<GradedAttempt> Attempts =>
        Cohort.Attempts.Where(attempt => attempt is { Candidate: not null, IsTrial: false });

    /// <summary>The candidates, highest score first.</summary>
    public IReadOnlyList<RankedCandidate> Ranking =>
        _unscored.Count == 0 ? CachedRanking : [.. CachedRanking.Select(HideDecisionIfUnscored)];

    /// <summary>The ranking with all decisions, which readers share.</summary>
    private IReadOnlyList<RankedCandidate> CachedRanking => _view.GetRanking(() =>
    [
        .. Attempts.Select(Summarize)
            .OrderByDescending(ranked => new CandidateScore(ranked.Points, ranked.Highest).RankingShare)
            .ThenBy(ranked => ranked.Highest > 0) // An ungraded attempt ranks above one that scored zero.
            .ThenBy(ranked => ranked.Number),
    ]);

    public AssessmentStatistics Statistics => _view.GetStatistics(() => AssessmentStatistics.Compute(
        Cohort.Attempts.Where(attempt => !attempt.IsTrial).Select(RedactIfBlind)));

    public AssessmentOverview Overview => new([.. Ranking], Statistics, Scale, Cohort.Trial)
    {
        IsGrader = _isBlindGrader,
        Waiting = _reader.Role.Allows(TeamRight.Review) ? Cohort.CountAwaitingGrade(_reader.User) : 0,
        Unfinished = Cohort.AwaitingGrades.Sum(attempt => attempt.Items.Count(item => item.GradesMissing > 0)),
        Disputed = Cohort.AwaitingGrades.Sum(attempt => attempt.Items.Count(item => item.NeedsThird)),
    };

    public static async Task<Scoreboard> Load(
        CohortCache cohorts, TeamContext context, AssessmentRow assessment, CancellationToken cancel)
    {
        var cohort = await cohorts.Load(context, assessment, cancel);
        var isBlindGrader = await Graders.IsBlindGrader(context, assessment.Id, cancel);
        var unscored = await LiveInterviewPanels.ListUnscoredCandidates(context, cancel);
        return new Scoreboard(context, isBlindGrader, assessment.Terms.Minutes, cohort, unscored);
    }

    /// <summary>Loads the attempts for a shared link's reader, who may be a member that has signed out.</summary>
    public static async Task<Scoreboard> LoadForNonMember(
        CohortCache cohorts, TeamContext context, AssessmentRow assessment, CancellationToken cancel)
    {
        var cohort = await cohorts.Load(context, assessment, cancel);
        var mayBeBlindGrader = await Graders.HasBlindGrader(context, assessment.Id, cancel);
        var unscored = await LiveInterviewPanels.ListAwaitingScorecard(context, cancel);
        return new Scoreboard(context, mayBeBlindGrader, assessment.Terms.Minutes, cohort, unscored);
    }

    /// <summary>Determines whether the current user must grade an attempt before seeing others' grades.</summary>
    public bool IsBlind(GradedAttempt attempt) =>
        _isBlindGrader && attempt.AwaitsGrades && attempt.ListAwaitingGrade(_reader.User).Any();

    public GradedAttempt RedactIfBlind(GradedAttempt attempt) => IsBlind(attempt) ? attempt.Unreviewed : attempt;

    public RankedCandidate Rank(GradedAttempt attempt) => HideDecisionIfUnscored(Summarize(attempt));

    private RankedCandidate HideDecisionIfUnscored(RankedCandidate candidate) => _unscored.Contains(candidate.Id)
        ? candidate with { Decision = Decision.Open, SentDecision = null, NeedsScorecard = true }
        : candidate;

    private RankedCandidate Summarize(GradedAttempt attempt)
    {
        var visible = RedactIfBlind(attempt);
        var isBlind = IsBlind(attempt);
        var isNamed = !isBlind || _reader.Role.Allows(TeamRight.Curate);
        var ranked = visible.Summary;
        var total = ranked.Points + Cohort.CohortScores.ComputeAdjustment(visible);
        return ranked with
        {
            Name = isNamed ? ranked.Name : null,
            Email = isNamed ? ranked.Email : null,
            LikelyPoints = visible.IsScored ? visible.Score.GetLikelyRange(total, Scale.Margin) : ranked.LikelyPoints,
            Adjustment = total - ranked.Points,
            Group = Cohort.CohortScores.FindGroup(visible),
            IsFinal = attempt.IsFinal,
            IsForReader = isBlind,
            SentDecision = isBlind ? null : ranked.SentDecision,
            IsHasty = !ranked.HasWithdrawn
                && Haste.IsTooFast(ranked.Answers, attempt.Items.Length, ranked.Took, _limit),
        };
    }
}
