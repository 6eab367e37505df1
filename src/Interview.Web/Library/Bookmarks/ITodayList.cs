namespace Interview.Web.Library.Bookmarks;

/// <summary>What the coach has for the current visitor, for pages outside the Study area.</summary>
internal interface ITodayList
{
    /// <summary>The IDs of the reviews that today still asks for.</summary>
    Task<IReadOnlySet<string>> ListDueQuestions();

    /// <summary>The design to take next, or null if the bank has none.</summary>
    Task<Suggestion?> SuggestDesign();

    /// <summary>The coding exercise to take next, or null once all are solved.</summary>
    Task<Suggestion?> SuggestExercise();
}

/// <summary>A design or an exercise that the coach suggests.</summary>
/// <param name="Slug">Its name in URLs.</param>
/// <param name="Label">When to do it.</param>
/// <param name="ItemKey">Its key on today's list, or null if it isn't on the list.</param>
internal sealed record Suggestion(string Slug, string Label = "Suggested next", string? ItemKey = null);
