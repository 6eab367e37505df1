using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Questions.Stories;

namespace Interview.Playback.Runs;

/// <summary>The variables and phrases of a run in a story's own words.</summary>
public sealed partial class RunTerms(ImmutableSortedDictionary<string, string> terms)
{
    public PhraseReplacer Phrases { get; } = new(terms);

    /// <summary>A variable's display name, or empty if readers don't need it.</summary>
    internal string GetName(string variable) => terms.GetValueOrDefault(variable, variable);

    /// <summary>Renames the variables in the text's comparisons.</summary>
    internal string RenameVariables(string text)
    {
        if (terms.IsEmpty)
        {
            return text;
        }

        return VariableRegex().Replace(text, found =>
        {
            var name = GetName(found.Value);
            return name.Length > 0 ? name : found.Value;
        });
    }

    [GeneratedRegex(
        @"\b\w+(?= (?:=|>=|\+) )|(?<=\b(?:locks|releases|counts) )\w+(?=[.,]| and )",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex VariableRegex();
}
