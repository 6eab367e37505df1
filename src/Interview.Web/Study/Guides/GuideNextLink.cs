using Interview.Web.Library.Topics;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Guides;

/// <summary>The link to what comes after a guide.</summary>
/// <param name="Label">Why it's next.</param>
/// <param name="Title">The title of the next item.</param>
/// <param name="Address">The URL to open, or to post the plan item to.</param>
/// <param name="Item">The key of an item of today's plan; null for a link.</param>
internal sealed record GuideNextLink(string Label, string Title, string Address, string? Item = null)
{
    /// <summary>Links to the first item that's left on today's plan, or returns null.</summary>
    public static GuideNextLink? FindInDay(DaySummary day) =>
        day.Items.FirstOrDefault(item => !item.IsDone) is { } first
            ? new GuideNextLink("Next in your plan", first.Title, "/today/open", first.Key)
            : null;

    /// <summary>Links to a guide, or back to the list after the last one.</summary>
    public static GuideNextLink CreateForGuide(ChapterSection? guide) => guide is null
        ? new GuideNextLink("That was the last guide", "All guides", "/guides")
        : new GuideNextLink("Next guide", guide.Title, guide.Address);
}
