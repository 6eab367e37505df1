using System.Collections.Immutable;

namespace Interview.Questions.Kinds;

/// <summary>The letters of options that are answered aloud.</summary>
internal static class OptionLetters
{
    public static char Get(ImmutableArray<RichText> options, RichText option) => (char)('A' + options.IndexOf(option));
}
