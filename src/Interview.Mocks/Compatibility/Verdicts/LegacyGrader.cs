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
            var point = FindGradedPoint(round, points, part);
            if (point is null)
            {
                return GradeEvidence.From(heard);
            }

            var isRemoved =
                point is { IsCorrected: true, Proof: null } && point.Suggestion?.Line == heard?.Line?.Number;
            if (isRemoved)
            {
                return null;
            }

            if (heard is not null)
            {
                return GradeEvidence.From(heard);
            }

            return AnswersCurveball(round, point.Proof, curveball) ? point.Proof : null;
        }
    }

    private static GradedPoint? FindGradedPoint(Round round, ImmutableArray<GradedPoint> points, CurveballPart part)
    {
        var rubricPoint = round.Script.Points.FirstOrDefault(point => point.Curveballs == part);
        if (rubricPoint is null)
        {
            return null;
        }

        return points.FirstOrDefault(graded => graded.Place == RuleFindings.GetPosition(rubricPoint));
    }

    private static bool AnswersCurveball(Round round, GradeEvidence? proof, int curveball)
    {
        var question = round.Lines.FirstOrDefault(line => line.Number == proof?.Line)?.RepliesTo?.Cue;
        return question?.Move is CueKind.Curveball or CueKind.Run or CueKind.Price && question.Number == curveball;
    }
}
