using Interview.Data.Bookmarks;
using Interview.Questions.Stories;

namespace Interview.Web.Library.Scenarios;

/// <summary>A solved challenge is stored as a read mark, so it's exported, merged, and deleted like one.</summary>
internal static class ChallengeProgress
{
    public static string GetItemId(ScenarioStory story, Challenge challenge) =>
        $"challenge/{story.Slug}/{challenge.Id}";

    /// <summary>A scenario is done once one of its challenges is solved.</summary>
    public static bool IsDone(ScenarioStory? story, IReadOnlyDictionary<string, SavedItem> savedItems) =>
        ListSolved(story, savedItems).Any();

    public static IEnumerable<Challenge> ListSolved(
        ScenarioStory? story, IReadOnlyDictionary<string, SavedItem> savedItems)
    {
        if (story is null)
        {
            return [];
        }

        return story.Challenges
            .Where(challenge => savedItems.GetValueOrDefault(GetItemId(story, challenge)) is { IsRead: true });
    }
}
