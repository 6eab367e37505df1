using System.Collections.Immutable;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Keeps the results of rounds from data format 3, where whatever was heard counted.</summary>
internal static class LegacyGrader
{
    public static GradedPoint GradePoint(OldRound round, RubricPoint point, GradedPoint graded) => graded with
    {
        Proof = graded.IsCorrected ? graded.Proof : graded.Suggestion,
        Lack = round.Keys.FindText(point, "open") ?? $"you missed “{point.Text.TrimEnd('.')}”",
        IsWeighed = point.Stage > 0 && point.Stage < round.LastStage,
    };

    public static ImmutableArray<GradedDrill> GradeDrills(
        OldRound round, RuleFindings findings, ImmutableArray<GradedPoint> points)
    {
        return ImmutableArray.CreateRange(findings.Drills, answer => new GradedDrill(
            answer.Number,
            FindEvidence(answer.Number, DrillPart.Cause, answer.Cause),
            FindEvidence(answer.Number, DrillPart.Fix, answer.Fix),
            FindEvidence(answer.Number, DrillPart.Price, answer.Price)));

        // A correction to a point such as "Says what it costs" also applies to its drill.
        GradeEvidence? FindEvidence(int drill, DrillPart part, MatchedQuote? heard)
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

            return AnswersDrill(round, point.Proof, drill) ? point.Proof : null;
        }
    }

    private static GradedPoint? FindGradedPoint(OldRound round, ImmutableArray<GradedPoint> points, DrillPart part)
    {
        var rubricPoint = round.Script.Points.FirstOrDefault(point => point.Drills == part);
        if (rubricPoint is null)
        {
            return null;
        }

        return points.FirstOrDefault(graded => graded.Place == MockPlace.Of(rubricPoint));
    }

    private static bool AnswersDrill(OldRound round, GradeEvidence? proof, int drill)
    {
        var question = round.Lines.FirstOrDefault(line => line.Number == proof?.Line)?.RepliesTo?.Cue;
        return question?.Move is OldCueKind.Curveball or OldCueKind.Run or OldCueKind.Price && question.Number == drill;
    }
}
