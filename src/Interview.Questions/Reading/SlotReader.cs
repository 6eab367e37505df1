namespace Interview.Questions.Reading;

/// <summary>Reads <c>slots</c>, the words that replace a scenario's own in its widget.</summary>
public static class SlotReader
{
    internal const string Key = "slots";

    internal static Dictionary<string, string> Read(Fields fields, FaultList faults)
    {
        var slots = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var slot in fields.Map(Key)?.Entries ?? [])
        {
            if (slot.Value is YamlText text && IsValid(text.Value))
            {
                slots[slot.Key] = text.Value;
            }
            else
            {
                faults.Add(
                    slot.Line,
                    $"The slot \"{slot.Key}\" isn't a plain word or phrase.",
                    "Use only letters, digits, spaces, hyphens, and apostrophes.");
            }
        }

        return slots;
    }

    public static bool IsValid(string value)
    {
        // A value is a singular form, optionally followed by its plural.
        var forms = value.Split(" | ");
        return forms.Length <= 2 && forms.All(IsPlain);
    }

    /// <summary>Other punctuation has a meaning in stage actions and picture labels.</summary>
    private static bool IsPlain(string phrase) => phrase.Split(' ').All(IsPlainWord);

    private static bool IsPlainWord(string word) =>
        word.Length > 0
        && char.IsLetterOrDigit(word[0])
        && word.All(character => char.IsLetterOrDigit(character) || character is '-' or '\'');
}
