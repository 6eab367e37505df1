using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace Interview.Questions.Families;

/// <summary>A question template that generates variants by substituting values.</summary>
/// <remarks>
/// Combinations that produce an invalid question are never drawn. That includes identical options and mistakes that
/// count as correct, so every variant detects the misconceptions that it names.
/// </remarks>
public sealed class Family
{
    private readonly ImmutableArray<VariantText> _texts;
    private readonly Func<VariantText, Question?> _read;
    private readonly ConcurrentDictionary<int, Question?> _variants = new();

    internal Family(int line, ImmutableArray<VariantText> texts, Func<VariantText, Question?> read)
    {
        Line = line;
        _texts = texts;
        _read = read;
    }

    /// <summary>Every question that can be drawn; reading them all runs the scenario for each.</summary>
    public IEnumerable<Question> Variants => Enumerable.Range(0, _texts.Length).Select(Variant).OfType<Question>();

    /// <summary>The number of value combinations, including those that produce no valid question.</summary>
    public int Combinations => _texts.Length;

    /// <summary>The one-based line where the values are declared.</summary>
    internal int Line { get; }

    /// <summary>Returns the index of the value combination that a seed draws. Equal variants share an index.</summary>
    /// <param name="seed">Any number.</param>
    public int IndexOf(ulong seed) => Order(seed).First(index => Variant(index) is not null);

    /// <summary>Returns the variant for a seed, which is the same on every machine.</summary>
    /// <param name="seed">Any number.</param>
    public Question Draw(ulong seed)
    {
        var question = Order(seed).Select(Variant).OfType<Question>().FirstOrDefault()
            ?? throw new InvalidOperationException("No combination of the values makes a question.");
        return question with { Seed = seed };
    }

    /// <summary>The question with the values that a seed draws from another family, or null.</summary>
    internal Question? FindMatchingVariant(Family other, ulong seed)
    {
        var values = other._texts[other.IndexOf(seed)].Varied;
        var match = Enumerable.Range(0, _texts.Length)
            .Where(index => _texts[index].Varied.SequenceEqual(values))
            .Select(Variant)
            .FirstOrDefault();
        return match is null ? null : match with { Seed = seed };
    }

    /// <summary>Returns the variant texts in a seed's draw order. The first valid one is used.</summary>
    public IEnumerable<VariantText> InOrder(ulong seed) => Order(seed).Select(index => _texts[index]);

    private ImmutableArray<int> Order(ulong seed) => OptionOrder.Shuffled(seed, _texts.Length);

    private Question? Variant(int index) => _variants.GetOrAdd(index, Read);

    private Question? Read(int index) => _read(_texts[index]) is { } question ? question with { Family = this } : null;
}
