using System.Text.Json;

namespace Interview.Questions.Mocks;

/// <summary>The text of a mock interview's two files. Rounds store it as their snapshot.</summary>
/// <param name="Mock">The Markdown, with the prompts and the rubric.</param>
/// <param name="Script">The YAML, with what the interviewer answers and listens for.</param>
public sealed record MockSource(string Mock, string Script)
{
    /// <summary>The script of a mock that has no script file.</summary>
    public const string EmptyScript = "{}";

    public static string MockPath(string slug) => $"mocks/{slug}.md";

    public static string ScriptPath(string slug) => $"interviewer/answers/{slug}.yaml";

    /// <summary>Tells a mock's snapshot from an exercise's, which is Markdown with front matter.</summary>
    public static bool IsSerialized(string? snapshot) => snapshot is not null && snapshot.StartsWith('{');

    public static MockSource Deserialize(string snapshot) => JsonSerializer.Deserialize<MockSource>(snapshot)!;

    public string Serialize() => JsonSerializer.Serialize(this);
}
