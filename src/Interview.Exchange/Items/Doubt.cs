namespace Interview.Exchange.Items;

/// <summary>Why an imported question is held back until someone has checked it.</summary>
/// <param name="Reason">The kind of doubt, as a sentence without its period.</param>
/// <param name="Text">The text in question, or empty.</param>
/// <param name="Line">The text's line, or 0 if only the question's line is known.</param>
public sealed record Doubt(string Reason, string Text = "", int Line = 0)
{
    internal static Doubt NoKey { get; } = new("No option is marked as correct") { IsAboutKey = true };

    /// <summary>Whether choosing the key settles it.</summary>
    public bool IsAboutKey { get; init; }

    /// <summary>Whether it's about an option's text, which moving the prompt's sentences doesn't change.</summary>
    public bool IsAboutOption { get; init; }

    /// <summary>Where in the prompt the answer seems to start, if that's the doubt.</summary>
    public int? AnswerStart { get; init; }

    public string Message => Text.Length == 0
        ? $"{Reason}."
        : $"{Reason}: {ImportCollector.QuoteName(Text.Replace("**", "", StringComparison.Ordinal))}";
}
