using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Verdicts;

/// <summary>What the candidate sees when reviewing a point.</summary>
/// <param name="Graded">The point's current grade.</param>
/// <param name="Text">What a good candidate does.</param>
/// <param name="Model">How a strong candidate says it, if the script has that.</param>
/// <param name="Passages">All of the candidate's passages, the closest first.</param>
public sealed record PointComparison(
    GradedPoint Graded, string Text, string? Model, ImmutableArray<GradeEvidence> Passages)
{
    internal string Id => $"{Graded.Place}";

    /// <summary>Compares each point that the candidate assesses with their passages.</summary>
    internal static List<PointComparison> List(Round round, RoundReview review)
    {
        var passages = CandidatePassage.ListForRound(round);
        return passages.IsEmpty ? [] : [.. review.ReviewablePoints.Select(point => Create(round, passages, point))];
    }

    private static PointComparison Create(Round round, ImmutableArray<CandidatePassage> passages, GradedPoint graded)
    {
        var point = round.Script.Points.First(point => RuleFindings.GetPosition(point) == graded.Place);
        var replies = passages.Where(passage => FindCurveball(passage, point.Curveballs) is not null).ToList();
        var best = replies.Find(passage => passage.Overlaps(graded.Suggestion))
            ?? replies.MaxBy(passage => passage.Words.Length);
        var question = best?.Line!.RepliesTo ?? round.GetLines(CueKind.Curveball).FirstOrDefault();
        if (point.Curveballs is null or CurveballPart.Fix || question?.Cue is null)
        {
            return Create(round, graded, point, Rank(passages));
        }

        // "Says what it costs" has a different model sentence for each curveball.
        var number = question.Cue.Number;
        var curveball = round.Script.Curveballs[number];
        point = point.Curveballs == CurveballPart.Cause
            ? point with { Heard = curveball.Cause, Model = curveball.ModelCause }
            : point with { Heard = curveball.Price, Model = curveball.ModelPrice };
        var closest = Rank(replies).OrderByDescending(IsAboutThisCurveball);
        return Create(round, graded, point, closest.Union(passages));

        bool IsAboutThisCurveball(CandidatePassage passage) => FindCurveball(passage, point.Curveballs) == number;

        IEnumerable<CandidatePassage> Rank(IEnumerable<CandidatePassage> candidates) =>
            round.Listener.Rank(point, candidates, passage => passage.Words);
    }

    /// <summary>What the candidate has confirmed comes first, and then a model's quote.</summary>
    private static PointComparison Create(
        Round round, GradedPoint graded, RubricPoint point, IEnumerable<CandidatePassage> passages)
    {
        var evidence = new List<GradeEvidence>();
        if (graded.Proof is not null)
        {
            evidence.Add(graded.Proof);
        }

        if (graded.Suggestion?.By == EvidenceSource.Model)
        {
            evidence.Add(graded.Suggestion);
        }

        foreach (var passage in passages)
        {
            var isHelped = RuleFindings.IsHelped(round, point, passage.Line);
            evidence.Add(new GradeEvidence(passage.Line?.Number, passage.Text, isHelped, EvidenceSource.Candidate));
        }

        var distinct = evidence.DistinctBy(passage => passage.Quote, StringComparer.Ordinal);
        return new(graded, point.Text, point.Model, [.. distinct]);
    }

    private static int? FindCurveball(CandidatePassage passage, CurveballPart? part) =>
        (part, passage.Line?.RepliesTo?.Cue) switch
        {
            (CurveballPart.Cause, { Move: CueKind.Curveball or CueKind.Predict } cue) => cue.Number,
            (CurveballPart.Price, { Move: CueKind.Run or CueKind.Price } cue) => cue.Number,
            _ => null,
        };
}
