using Interview.Playback.Drawing;

namespace Interview.Web.Library.Scenarios;

/// <summary>The two parts of a title such as "Quorums: can a read miss a write?".</summary>
/// <param name="Question">Null if the title has no colon.</param>
internal sealed record ScenarioTitle(string Name, string? Question)
{
    /// <summary>The question as a sentence of its own.</summary>
    public string? Sentence => Question is null ? null : Prose.Capitalize(Question);

    public static ScenarioTitle Parse(string title)
    {
        var parts = title.Split(": ", 2, StringSplitOptions.RemoveEmptyEntries);
        return new(parts[0], parts.ElementAtOrDefault(1));
    }
}
