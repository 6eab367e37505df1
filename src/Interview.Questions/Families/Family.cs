using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace Interview.Questions.Families;

/// <summary>A file from which many questions are made: the same text with other values filled in.</summary>
/// <remarks>
/// A combination of values whose file has a fault is never drawn. Two options that read the same are a fault, and so is
/// a mistake that counts as right; thus every variant tells those apart who hold the misconceptions that it names.
/// </remarks>
public sealed class Family
{
    private readonly ImmutableArray<VariantText> _texts;
    private readonly Func<VariantText, Question?> _read;
    private readonly ConcurrentDictionary<int, Question?> _variants = new();

    internal Family(int line, ImmutableArray<VariantText> texts, Func<VariantText, Question?> read)
    {
        (Line, _texts, _read) = (line, texts, read);
    }

    /// <summary>Every question that can be drawn; reading them all runs the scenario for each.</summary>
    public IEnumerable<Question> Variants => Enumerable.Range(0, _texts.Length).Select(Variant).OfType<Question>();

    /// <summary>How many combinations of its values there are; some may make no question.</summary>
    public int Combinations => _texts.Length;

    /// <summary>The line of the file on which the values stand, from 1.</summary>
    internal int Line { get; }

    /// <summary>Which of the <see cref="Variants"/> a seed draws: an index, the same for equal questions.</summary>
    /// <param name="seed">Any number.</param>
    public int IndexOf(ulong seed) =>
        OptionOrder.Shuffled(seed, _texts.Length).First(index => Variant(index) is not null);

    /// <summary>The question that a seed draws, the same on every machine.</summary>
    /// <param name="seed">Any number.</param>
    public Question Draw(ulong seed) =>
        Order(seed).Select(Variant).OfType<Question>().FirstOrDefault() is { } question
            ? question with { Seed = seed }
            : throw new InvalidOperationException("No combination of the values makes a question.");

    /// <summary>The question with the values that a seed draws from another family, or null.</summary>
    internal Question? Like(Family other, ulong seed)
    {
        var values = other._texts[other.IndexOf(seed)].Varied;
        var same = Enumerable.Range(0, _texts.Length).Where(index => _texts[index].Varied.SequenceEqual(values));
        return same.Select(Variant).FirstOrDefault() is { } question ? question with { Seed = seed } : null;
    }

    /// <summary>The texts in the order in which a seed tries them: the first that makes a question is drawn.</summary>
    internal IEnumerable<VariantText> InOrder(ulong seed) => Order(seed).Select(place => _texts[place]);

    private ImmutableArray<int> Order(ulong seed) => OptionOrder.Shuffled(seed, _texts.Length);

    private Question? Variant(int index) => _variants.GetOrAdd(index, Read);

    private Question? Read(int index) => _read(_texts[index]) is { } question ? question with { Family = this } : null;
}
