using System.Collections.Immutable;
using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Keeps the results of sessions from data format 3, where whatever was heard counted.</summary>
internal static class LegacyGrader
{
    public static GradedPoint GradePoint(OldMock oldMock, RubricPoint point, GradedPoint graded) => graded with
    {
        Proof = graded.IsCorrected ? graded.Proof : graded.Suggestion,
        Lack = oldMock.Keys.FindText(point, "open") ?? $"you missed “{point.Text.TrimEnd('.')}”",
        IsWeighed = point.Stage > 0 && point.Stage < oldMock.LastStage,
    };

    public static ImmutableArray<GradedDrill> GradeDrills(
        OldMock oldMock, RuleFindings findings, ImmutableArray<GradedPoint> points)
    {
        return ImmutableArray.CreateRange(findings.Drills, answer => new GradedDrill(
            answer.Number,
            FindEvidence(answer.Number, DrillPart.Cause, answer.Cause),
            FindEvidence(answer.Number, DrillPart.Fix, answer.Fix),
            FindEvidence(answer.Number, DrillPart.Price, answer.Price)));

        // A correction to a point such as "Says what it costs" also applies to its drill.
        GradeEvidence? FindEvidence(int drill, DrillPart part, MatchedQuote? heard)
        {
            var point = FindGradedPoint(oldMock, points, part);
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

            return AnswersDrill(oldMock, point.Proof, drill) ? point.Proof : null;
        }
    }

    private static GradedPoint? FindGradedPoint(OldMock oldMock, ImmutableArray<GradedPoint> points, DrillPart part)
    {
        var rubricPoint = oldMock.Script.Points.FirstOrDefault(point => point.Drills == part);
        if (rubricPoint is null)
        {
            return null;
        }

        return points.FirstOrDefault(graded => graded.Place == MockPlace.Of(rubricPoint));
    }

    private static bool AnswersDrill(OldMock oldMock, GradeEvidence? proof, int drill)
    {
        var question = oldMock.Lines.FirstOrDefault(line => line.Number == proof?.Line)?.RepliesTo?.Cue;
        return question?.Move is OldCueKind.Curveball or OldCueKind.Run or OldCueKind.Price && question.Number == drill;
    }
}
