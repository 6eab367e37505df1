using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Verdicts;

/// <summary>Keeps the results of rounds from data format 3, where whatever was heard counted.</summary>
internal static class LegacyGrader
{
    public static GradedPoint GradePoint(Round round, RubricPoint point, GradedPoint graded) => graded with
    {
        Proof = graded.IsCorrected ? graded.Proof : graded.Suggestion,
        Lack = point.Open ?? $"you missed “{point.Text.TrimEnd('.')}”",
        IsWeighed = point.Stage > 0 && point.Stage < round.LastStage,
    };

    public static ImmutableArray<GradedCurveball> GradeCurveballs(
        Round round, RuleFindings findings, ImmutableArray<GradedPoint> points)
    {
        return ImmutableArray.CreateRange(findings.Curveballs, answer => new GradedCurveball(
            answer.Number,
            FindEvidence(answer.Number, CurveballPart.Cause, answer.Cause),
            FindEvidence(answer.Number, CurveballPart.Fix, answer.Fix),
            FindEvidence(answer.Number, CurveballPart.Price, answer.Price)));

        // A correction to a point such as "Says what it costs" also applies to its curveball.
        GradeEvidence? FindEvidence(int curveball, CurveballPart part, MatchedQuote? heard)
        {
            if (round.Script.Points.FirstOrDefault(point => point.Curveballs == part) is not { } rubric
                || points.FirstOrDefault(graded => graded.Place == RuleFindings.GetPosition(rubric)) is not { } point)
            {
                return GradeEvidence.From(heard);
            }

            var isRemoved =
                point is { IsCorrected: true, Proof: null } && point.Suggestion?.Line == heard?.Line?.Number;
            var answers = round.Lines.FirstOrDefault(line => line.Number == point.Proof?.Line)?.RepliesTo?.Cue
                is { Move: CueKind.Curveball or CueKind.Run or CueKind.Price } cue && cue.Number == curveball;
            if (isRemoved)
            {
                return null;
            }

            return GradeEvidence.From(heard) ?? (answers ? point.Proof : null);
        }
    }
}
