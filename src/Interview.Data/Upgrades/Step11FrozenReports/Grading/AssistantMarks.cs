using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Reviews a round that the candidate's own assistant conducted: the app's tests, and its marks.</summary>
internal static class AssistantMarks
{
    public static RoundReview ToReview(OldRound round, OldReviewLog log)
    {
        var review = new RoundReview(Points: [], Flags: [], Dives: [], Drills: [])
        {
            Tests = [.. TestedAnswer.ListForDrills(round)],
        };
        if (log.Model is not { IsTextOnly: false } model)
        {
            return review;
        }

        var dives = RoundAgenda.ListDives(round.Current).ToList();
        var points = round.Script.Points
            .Where(point => point.Drills != DrillPart.Fix)
            .Where(point => point.Dive is not { } dive || dives.Contains(dive));
        return review with
        {
            Points = [.. points.Select(point => GradePoint(round, point, model))],
            Flags = [.. ListFlags(round, model)],
            Dives =
            [
                .. from pick in model.Dives
                   where dives.Contains(pick.Dive)
                   select new GradedDive(pick.Dive) { CanPick = true, Pick = pick.Level, Depth = pick.Level },
            ],
        };
    }

    private static GradedPoint GradePoint(OldRound round, RubricPoint point, ModelReview model)
    {
        var place = MockPlace.Of(point);
        var unheard = round.Keys.FindText(point, "unheard") ?? $"the point “{point.Text.TrimEnd('.')}”";
        var lack = $"your assistant didn't hear {unheard}";
        return new GradedPoint(place, model.Marks.GetValueOrDefault($"{place}"), IsCorrected: false, lack, point.Read);
    }

    private static IEnumerable<GradedFlag> ListFlags(OldRound round, ModelReview model) =>
        from flag in round.Script.Flags.Index()
        let id = GradeEvidence.FormatFlagId(flag.Index)
        where model.Marks.ContainsKey(id)
        let lack = $"your assistant says that {OldRound.DescribeFlag(flag.Item)}"
        select new GradedFlag(id, model.Marks[id], IsRemoved: false, lack, flag.Item.Read);
}
