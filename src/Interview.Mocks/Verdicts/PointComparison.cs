using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Listening;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Verdicts;

/// <summary>What the candidate sees when reviewing a point.</summary>
/// <param name="Point">The point, with its model sentence.</param>
/// <param name="Passages">All of the candidate's passages, the closest first.</param>
/// <param name="Curveball">The title of the curveball that the model sentence is about, if any.</param>
internal sealed record PointComparison(
    RubricPoint Point, ImmutableArray<CandidatePassage> Passages, string? Curveball = null)
{
    public const int OfferedCount = 3;

    /// <summary>
    /// The closest passages to offer. Keyword lists are excluded, but stay in the full list because shorthand can look
    /// similar.
    /// </summary>
    public ImmutableArray<CandidatePassage> Offered { get; } =
        [.. Passages.Where(passage => !Listener.IsKeywordList(passage.Words)).Take(OfferedCount)];

    public static PointComparison Create(Round round, RoundReview review, GradedPoint graded)
    {
        var point = round.Script.Points.First(point => RuleFindings.GetPosition(point) == graded.Place);
        var replies = review.Passages.Where(passage => FindCurveball(passage, point.Curveballs) is not null).ToList();
        var best = replies.Find(passage => passage.Overlaps(graded.Suggestion))
            ?? replies.MaxBy(passage => passage.Words.Length);
        var question = best?.Line!.RepliesTo ?? round.GetLines(CueKind.Curveball).FirstOrDefault();
        if (point.Curveballs is null or CurveballPart.Fix || question?.Cue?.Number is not { } number)
        {
            return new(point, [.. Rank(review.Passages)]);
        }

        // "Says what it costs" has a different model sentence for each curveball.
        var curveball = round.Script.Curveballs[number];
        point = point.Curveballs == CurveballPart.Cause
            ? point with { Heard = curveball.Cause, Model = curveball.ModelCause }
            : point with { Heard = curveball.Price, Model = curveball.ModelPrice };
        var closest = Rank(replies).OrderBy(passage => FindCurveball(passage, point.Curveballs) != number);
        return new(point, [.. closest.Union(review.Passages)], round.Mock.Stages[^1].Prompts[number].Question);

        IEnumerable<CandidatePassage> Rank(IEnumerable<CandidatePassage> passages) => round.Listener
            .Rank(point, passages, passage => passage.Words)
            .OrderByDescending(passage => passage.Overlaps(graded.Suggestion));
    }

    private static int? FindCurveball(CandidatePassage passage, CurveballPart? part) =>
        (part, passage.Line?.RepliesTo?.Cue) switch
        {
            (CurveballPart.Cause, { Move: CueKind.Curveball or CueKind.Predict } cue) => cue.Number,
            (CurveballPart.Price, { Move: CueKind.Run or CueKind.Price } cue) => cue.Number,
            _ => null,
        };
}
