using System.Collections.Frozen;
using System.Collections.Immutable;

namespace Interview.Questions.Scripts;

/// <summary>
/// A set of phrases to detect. Any inflection matches, "a/b" matches either word, and "…" matches up to 15 words.
/// </summary>
public sealed class Phrases
{
    private const int Reach = 15;

    /// <summary>The number of preceding words in a clause that can negate a phrase: "I would not use a 301".</summary>
    private const int DenialReach = 3;

    private static readonly FrozenSet<string> Denials =
        Stems.Extract("no not never isn't doesn't don't wouldn't won't shouldn't avoid instead rather without")
            .ToFrozenSet(StringComparer.Ordinal);

    private readonly Lazy<ImmutableArray<Phrase>> _phrases;

    /// <summary>Creates a set that matches any of the given phrases.</summary>
    public Phrases(params IEnumerable<string> written)
    {
        Written = [.. written];
        _phrases = new(() => [.. Written.SelectMany(phrase => Phrase.Read(phrase, Stems.Extract))]);
    }

    /// <summary>An empty set, which matches nothing.</summary>
    internal static Phrases None { get; } = new();

    /// <summary>The phrases as they are written.</summary>
    public ImmutableArray<string> Written { get; }

    /// <summary>Determines whether an utterance contains any of the phrases.</summary>
    public bool AreIn(Utterance utterance) => FindStarts(utterance).Any();

    /// <summary>Determines whether an utterance contains any of the phrases without negating it.</summary>
    public bool AreAffirmedIn(Utterance utterance) => FindStarts(utterance).Any(start => !IsNegated(utterance, start));

    private static bool IsNegated(Utterance utterance, int start) =>
        utterance.ClauseBefore(start).TakeLast(DenialReach).Any(Denials.Contains);

    private IEnumerable<int> FindStarts(Utterance utterance) =>
        _phrases.Value.SelectMany(phrase => phrase.FindIn(utterance.Stems, Reach));
}
