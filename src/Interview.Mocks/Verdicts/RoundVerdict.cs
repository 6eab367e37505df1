using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Reports;
using Interview.Mocks.Rounds;

namespace Interview.Mocks.Verdicts;

/// <summary>What a hiring manager would say about a solo round.</summary>
/// <param name="Review">The review that the verdict is based on.</param>
/// <param name="Bars">The chosen level, and perhaps the one above or below. Empty if the round was too short.</param>
/// <param name="Reasons">What held the candidate back, as clauses, most important first.</param>
/// <param name="Overruns">A sentence for each stage that took twice its time.</param>
/// <param name="Next">The recommended next steps.</param>
public sealed record RoundVerdict(
    RoundReview Review,
    ImmutableArray<HiringBar> Bars,
    ImmutableArray<string> Reasons,
    ImmutableArray<string> Overruns,
    ImmutableArray<RoundNextStep> Next)
{
    /// <summary>The minutes required for a verdict.</summary>
    public const int MinMinutes = 15;

    /// <summary>The words required for a verdict.</summary>
    public const int MinWords = 100;

    /// <summary>The stages required for a verdict.</summary>
    public const int MinStages = 3;

    private const int MaxReasons = 2;

    /// <summary>Whether the candidate has finished the review. Until then, the verdict isn't shown.</summary>
    public bool IsReviewed => !Review.ListSteps().Any(step => step.IsPending);

    /// <summary>A sentence for each level, such as "Senior: lean yes."</summary>
    public IEnumerable<string> Sentences => Bars.Select(
        bar => $"{LevelLabels.GetLabel(bar.Level)}: " + bar.Decision switch
        {
            HiringBarDecision.Yes => "yes.",
            HiringBarDecision.LeanYes => "lean yes.",
            _ => "not yet.",
        });

    /// <summary>The lowest level that isn't a clear yes, or else the highest that was judged.</summary>
    public InterviewLevel Aim { get; private init; }

    internal static RoundVerdict Compute(Round round, ReviewLog log)
    {
        var (review, session) = (RoundGrader.Grade(round, log), round.Session);
        var times = MockTimes.Compute(session, session.Events[^1].At);
        var bars = ListBars(new HiringBar(session.Level, review));
        var aim = bars.FirstOrDefault(bar => bar.Decision != HiringBarDecision.Yes) ?? bars[^1];
        var lacks = new LevelGaps(round, aim).ListByPriority().Take(MaxReasons).ToList();
        var isShort = times.Total.TotalMinutes < MinMinutes || times.Stages.Count < MinStages
            || round.OwnWords.Sum(words => CandidatePassage.CountWords(words.Text)) < MinWords;
        return new RoundVerdict(
            review,
            isShort ? [] : bars,
            aim.Decision == HiringBarDecision.Yes ? [] : [.. lacks.Select(lack => lack.Why)],
            [.. DescribeOverruns(round, times)],
            [.. lacks.Concat(SuggestWeakestStage(round, review))
                .DistinctBy(step => step.Subject, StringComparer.Ordinal)])
        {
            Aim = aim.Level,
        };
    }

    internal RoundResult ToResult(bool isPlanned) =>
        new(string.Join(' ', Sentences), Review.ComputeScore().Sum, Review.ComputeScore().Count, Next, isPlanned);

    private static ImmutableArray<HiringBar> ListBars(HiringBar own) => own switch
    {
        { Decision: not HiringBarDecision.NotYet, Level: < InterviewLevel.Staff } =>
            [own, own with { Level = own.Level + 1 }],
        { Decision: HiringBarDecision.NotYet, Level: > InterviewLevel.Mid, Review.IsLegacy: false }
            when own with { Level = own.Level - 1 } is { Decision: not HiringBarDecision.NotYet } below => [own, below],
        _ => [own],
    };

    private static IEnumerable<string> DescribeOverruns(Round round, MockTimes times) =>
        from stage in round.Mock.Stages.Index()
        let taken = times.Stages.GetValueOrDefault(stage.Index)
        let planned = StageDurations.GetPlanned(round.Mock, round.Session, stage.Item)
        where taken >= 2 * planned
        select FormattableString.Invariant(
            $"“{stage.Item.Name}” took {taken.TotalMinutes:0} minutes instead of {planned.TotalMinutes:0}.");

    /// <summary>The stage that lost the most points, if it lost more than a third of them.</summary>
    private static IEnumerable<RoundNextStep> SuggestWeakestStage(Round round, RoundReview review) => (
        from stage in round.Mock.Stages.Index()
        let score = review.ComputeScore(stage.Index)
        where score.Share < 2.0 / 3
        orderby score.Sum - score.Count, stage.Index != round.DesignStage
        select new RoundNextStep(
            RoundNextStepKind.Say,
            StageIds.GetQuestionId(round.Mock, stage.Item),
            $"you got {ReportVerdict.FormatScore(score)} points here")).Take(1);
}
