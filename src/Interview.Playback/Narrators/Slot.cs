using Interview.Playback.Drawing;

namespace Interview.Playback.Narrators;

/// <summary>A named word or phrase in a run's result and picture, which a mock fills with its own.</summary>
/// <param name="Name">Its key under a drill's <c>slots</c>.</param>
/// <param name="Default">The scenario's own value.</param>
/// <param name="Value">The text, optionally followed by an irregular -s form, as in <c>person | people</c>.</param>
public sealed record Slot(string Name, string Default, string Value)
{
    private static readonly string[] ConsonantSounds = ["use", "uni", "URL", "one-", "eu"];
    private static readonly string[] VowelSounds = ["a", "e", "i", "o", "u", "hour", "SMS", "HTTP", "RPC"];

    public bool IsDefault => Value == Default;

    public string Text => Forms[0];

    public string Label => Prose.Capitalize(Text);

    public string Plural => Forms.ElementAtOrDefault(1) ?? Text switch
    {
        [.., 's' or 'x' or 'z'] or [.., 'c' or 's', 'h'] => $"{Text}es",
        [.., not ('a' or 'e' or 'o' or 'u'), 'y'] => $"{Text[..^1]}ies",
        _ => $"{Text}s",
    };

    public string PluralLabel => Prose.Capitalize(Plural);

    /// <summary>A verb's third person singular, which is spelled like a plural.</summary>
    public string ThirdPerson => Plural;

    public string WithArticle =>
        StartsWithAny(VowelSounds) && !StartsWithAny(ConsonantSounds) ? $"an {Text}" : $"a {Text}";

    private string[] Forms => Value.Split('|', StringSplitOptions.TrimEntries);

    internal string FormatCount(double count) => Prose.FormatCount(count, Text, Plural);

    public override string ToString() => Text;

    private bool StartsWithAny(string[] prefixes) =>
        prefixes.Any(prefix => Text.StartsWith(prefix, StringComparison.OrdinalIgnoreCase));
}
