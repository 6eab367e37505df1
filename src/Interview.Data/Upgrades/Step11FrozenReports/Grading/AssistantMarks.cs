using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Reviews a session that the candidate's own assistant conducted: the app's tests, and its marks.</summary>
internal static class AssistantMarks
{
    public static MockReview ToReview(OldMock oldMock, OldReviewLog log)
    {
        var review = new MockReview(Points: [], Flags: [], Dives: [], Drills: [])
        {
            Tests = [.. TestedAnswer.ListForDrills(oldMock)],
        };
        if (log.Model is not { IsTextOnly: false } model)
        {
            return review;
        }

        var dives = MockAgenda.ListDives(oldMock.Current).ToList();
        var points = oldMock.Script.Points
            .Where(point => point.Drills != DrillPart.Fix)
            .Where(point => point.Dive is not { } dive || dives.Contains(dive));
        return review with
        {
            Points = [.. points.Select(point => GradePoint(oldMock, point, model))],
            Flags = [.. ListFlags(oldMock, model)],
            Dives =
            [
                .. from pick in model.Dives
                   where dives.Contains(pick.Dive)
                   select new GradedDive(pick.Dive) { CanPick = true, Pick = pick.Level, Depth = pick.Level },
            ],
        };
    }

    private static GradedPoint GradePoint(OldMock oldMock, RubricPoint point, ModelReview model)
    {
        var place = MockPlace.Of(point);
        var unheard = oldMock.Keys.FindText(point, "unheard") ?? $"the point “{point.Text.TrimEnd('.')}”";
        var lack = $"your assistant didn't hear {unheard}";
        return new GradedPoint(place, model.Marks.GetValueOrDefault($"{place}"), IsCorrected: false, lack, point.Read);
    }

    private static IEnumerable<GradedFlag> ListFlags(OldMock oldMock, ModelReview model) =>
        from flag in oldMock.Script.Flags.Index()
        let id = GradeEvidence.FormatFlagId(flag.Index)
        where model.Marks.ContainsKey(id)
        let lack = $"your assistant says that {OldMock.DescribeFlag(flag.Item)}"
        select new GradedFlag(id, model.Marks[id], IsRemoved: false, lack, flag.Item.Read);
}
