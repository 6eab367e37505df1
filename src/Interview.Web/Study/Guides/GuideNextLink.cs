using Interview.Web.Library.Topics;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Guides;

/// <summary>The link to what comes after a guide.</summary>
/// <param name="Label">Why it's next.</param>
/// <param name="Title">The title of the next item.</param>
/// <param name="Address">The URL to open, or to post the plan item to.</param>
/// <param name="Item">The key of an item of today's list; null for a link.</param>
internal sealed record GuideNextLink(string Label, string Title, string Address, string? Item = null)
{
    private const string PlanLabel = "Next in your plan";

    /// <summary>
    /// Finds the item after the guide on today's list, or else the first. Returns null if nothing is left.
    /// </summary>
    public static GuideNextLink? FindInDay(DaySummary day, ChapterSection guide)
    {
        var current = day.FindByPath(guide.Address);
        if (current is not null)
        {
            var nextTitle = current.FindNextPartTitle(guide.Address) ?? day.FindNext(current)?.Title;
            if (nextTitle is not null)
            {
                return new GuideNextLink(PlanLabel, nextTitle, "/today/next", current.Key);
            }
        }

        var first = day.Items.FirstOrDefault(item => !item.IsDone && item != current);
        return first is null ? null : new GuideNextLink(PlanLabel, first.Title, "/today/open", first.Key);
    }

    /// <summary>Links to a guide, or back to the list after the last one.</summary>
    public static GuideNextLink CreateForGuide(ChapterSection? guide) => guide is null
        ? new GuideNextLink("That was the last guide", "All guides", "/guides")
        : new GuideNextLink("Next guide", guide.Title, guide.Address);
}
