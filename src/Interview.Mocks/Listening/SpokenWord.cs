using System.Collections.Frozen;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Listening;

/// <summary>A normalized word, and the speaker's stance toward it.</summary>
internal readonly record struct SpokenWord(string Stem, Stance Stance)
{
    /// <summary>The stem of "not", "never", "doesn't", and the like.</summary>
    public const string Not = "not";

    /// <summary>Some words that are filler in a question carry meaning in a design.</summary>
    private static readonly FrozenSet<string> FillerWords = Stems.StopWords
        .Except(Stems.Extract("constraint number total target big long"), StringComparer.Ordinal)
        .ToFrozenSet(StringComparer.Ordinal);

    public bool IsContent => IsContentWord(Stem);

    public static bool IsContentWord(string stem) => stem is not (Not or Stems.Gap) && !FillerWords.Contains(stem);
}

internal enum Stance
{
    Affirmed,

    /// <summary>As in "we don't need a lock", or "a lock is overkill".</summary>
    Negated,

    /// <summary>Described, and then turned down: "a lock blocks everyone, so that's out".</summary>
    Rejected,
}
