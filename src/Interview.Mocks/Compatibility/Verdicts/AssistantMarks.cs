using Interview.Mocks.Conversation;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Verdicts;

/// <summary>Reviews a round that the candidate's own assistant conducted: the app's tests, and its marks.</summary>
internal static class AssistantMarks
{
    public static RoundReview ToReview(Round round, ReviewLog log)
    {
        var review = new RoundReview(Points: [], Flags: [], Dives: [], Curveballs: [])
        {
            Tests = [.. TestedAnswer.ListForDrills(round)],
        };
        if (log.Model is not { IsTextOnly: false } model)
        {
            return review;
        }

        var dives = RoundAgenda.ListDives(round).ToList();
        var points = round.Script.Points
            .Where(point => point.Drills != DrillPart.Fix)
            .Where(point => point.Dive is not { } dive || dives.Contains(dive));
        return review with
        {
            Points = [.. points.Select(point => GradePoint(point, model))],
            Flags = [.. ListFlags(round, model)],
            Dives =
            [
                .. from pick in model.Dives
                   where dives.Contains(pick.Dive)
                   select new GradedDive(pick.Dive) { CanPick = true, Pick = pick.Level, Depth = pick.Level },
            ],
        };
    }

    private static GradedPoint GradePoint(RubricPoint point, ModelReview model)
    {
        var place = RuleFindings.GetPosition(point);
        var unheard = point.Unheard ?? $"the point “{point.Text.TrimEnd('.')}”";
        var lack = $"your assistant didn't hear {unheard}";
        return new GradedPoint(place, model.Marks.GetValueOrDefault($"{place}"), IsCorrected: false, lack, point.Read);
    }

    private static IEnumerable<GradedFlag> ListFlags(Round round, ModelReview model) =>
        from flag in round.Script.Flags.Index()
        let id = GradeEvidence.FormatFlagId(flag.Index)
        where model.Marks.ContainsKey(id)
        let lack = $"your assistant says that {flag.Item.Open}"
        select new GradedFlag(id, model.Marks[id], IsRemoved: false, lack, flag.Item.Read) { Text = flag.Item.Text };
}
