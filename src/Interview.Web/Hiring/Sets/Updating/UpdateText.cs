using Interview.Data.Hiring.Sets.Updating;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.Sets.Updating;

/// <summary>Describes what an update does to each group of candidates.</summary>
internal static class UpdateText
{
    public static string GetHeading(SetUpdatePreview? preview) => preview?.Effect == EditEffect.Rescored
        ? "Update the test, and re-score its candidates?"
        : "Update the test for those who haven't started?";

    public static string GetAction(SetUpdatePreview preview) => preview switch
    {
        { Effect: EditEffect.Rescored } => "Update and re-score",
        { Effect: EditEffect.Separate, EarlierTexts.IsEmpty: false } => "Update and rank separately",
        { Pending.NotStarted: 0 } => "Update",
        _ => $"Update for {Numbers.Pluralize(preview.Pending.NotStarted, "person", "people")}",
    };

    public static IEnumerable<(string Who, string What)> ListGroups(SetUpdatePreview preview)
    {
        var rescores = preview.Effect == EditEffect.Rescored;
        var waiting = preview.Pending.NotStarted;
        yield return waiting == 0
            ? ("Anyone you invite later", "Will get the update")
            : (Numbers.Pluralize(waiting, "hasn't started", "haven't started"), "Will get the update (same link)");
        if (preview.Taking > 0)
        {
            var rescoresAll = rescores && preview.EarlierTexts.All(text => text.IsConfirmed || text.Taking == 0);
            var effect = rescoresAll ? "Will be scored the new way" : "Won't be interrupted";
            yield return (Numbers.Pluralize(preview.Taking, "is taking it", "are taking it"), effect);
        }

        if (preview.Finished > 0)
        {
            var effect = rescores ? DescribeScores(preview) : "Scores and decisions stay";
            yield return (Numbers.Pluralize(preview.Finished, "has finished", "have finished"), effect);
        }

        if (preview.EarlierCandidates > 0)
        {
            yield return (
                $"{preview.EarlierCandidates} had an earlier test",
                "Their scores and ranking stay. A question's Details can re-score them.");
        }
    }

    private static string DescribeScores(SetUpdatePreview preview)
    {
        if (preview.Scores.IsEmpty)
        {
            return "Will be re-scored";
        }

        var changes = preview.Scores.SelectMany(test => test.Changes.Changes).ToList();
        var changed = changes.Count(change => change.ChangesScore);
        var reopened = changes.Count(change => change.ReopensDecision);
        var scores = changed == 0 ? "No score changes" : Numbers.Pluralize(changed, "score changes", "scores change");
        return reopened == 0
            ? $"{scores}, and no decision reopens"
            : $"{scores}, and {Numbers.Pluralize(reopened, "decision reopens", "decisions reopen")}";
    }
}
