namespace Interview.Web.Library.Bookmarks;

/// <summary>Provides the coach's suggestions for the current visitor to pages outside the Study area.</summary>
internal interface ITodayList
{
    /// <summary>Returns the ID of one question for each topic that comes back today.</summary>
    Task<IReadOnlySet<string>> ListDueQuestions();

    /// <summary>The step of today's plan that a page is, or null.</summary>
    Task<TodayStep?> FindStep(string path);

    /// <summary>Starts an item of today's plan, or else the next one, and returns its URL.</summary>
    Task<string> Open(string? key);

    /// <summary>The design to take next, or null if the bank has none.</summary>
    Task<Suggestion?> SuggestDesign();

    /// <summary>The coding exercise to take next, or null once all are solved.</summary>
    Task<Suggestion?> SuggestExercise();
}

/// <summary>A page that's a step of today's plan, or of a topic.</summary>
internal sealed record TodayStep(bool IsDone)
{
    /// <summary>The ID of the frame's form that leads to the next step.</summary>
    public const string FormId = "next-step";

    /// <summary>Whether it's a step of the day's open visit to a topic.</summary>
    public bool IsInVisit { get; init; }

    /// <summary>Whether it asks a question that was just missed once more, without scoring it.</summary>
    public bool IsSecondTry { get; init; }
}

/// <summary>A design or an exercise that the coach suggests.</summary>
/// <param name="Slug">Its name in URLs.</param>
/// <param name="Label">When to do it.</param>
/// <param name="ItemKey">Its key on today's plan, or null if it isn't on the list.</param>
internal sealed record Suggestion(string Slug, string Label = "Suggested next", string? ItemKey = null);
