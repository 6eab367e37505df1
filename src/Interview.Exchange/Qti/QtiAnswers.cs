using System.Collections.Immutable;
using System.Globalization;
using System.Xml.Linq;
using Interview.Exchange.Items;
using static Interview.Exchange.Qti.QtiNames;

namespace Interview.Exchange.Qti;

/// <summary>The correct responses and numeric tolerances that a QTI item declares.</summary>
internal sealed class QtiAnswers(XElement root)
{
    private readonly ILookup<string, XElement> _declarations =
        All(root, "response-declaration").ToLookup(GetName, StringComparer.Ordinal);

    // The comparison rules, keyed by the response that they test, or by an empty string if they name none.
    private readonly ILookup<string, XElement> _comparisons = All(root, "response-processing").Descendants()
        .Where(rule => rule.Name.LocalName
            is "qti-equal" or "qti-equal-rounded" or "qti-gt" or "qti-gte" or "qti-lt" or "qti-lte")
        .ToLookup(rule => Find(rule, "variable") is { } answer ? GetName(answer) : "", StringComparer.Ordinal);

    /// <summary>A number as XML has it.</summary>
    public static decimal ParseDecimal(string text)
    {
        if (!decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            throw new UnreadableException($"\"{text}\" isn't a number.");
        }

        return number;
    }

    /// <summary>Determines whether an interaction accepts only one answer.</summary>
    public bool IsSingle(XElement interaction) => Declared(interaction, "cardinality") == "single";

    /// <summary>Whether a number has to be given.</summary>
    public bool IsNumber(XElement interaction) => Declared(interaction, "base-type") is "float" or "integer";

    /// <summary>Returns the declared answers, or else those that earn credit (the most, if single).</summary>
    /// <exception cref="UnreadableException">No correct answer is declared or mapped.</exception>
    public ImmutableArray<string> RequireAnswers(XElement interaction)
    {
        var answers = ListCorrect(interaction).ToImmutableArray();
        if (answers.IsEmpty)
        {
            answers = IsSingle(interaction)
                ? [.. ListBest(interaction)]
                : [.. ListMapped(interaction).Select(entry => entry.Key)];
        }

        if (answers.IsEmpty)
        {
            throw new UnreadableException("It doesn't specify a correct answer.");
        }

        return answers;
    }

    /// <summary>Determines whether a single-answer interaction has answers that earn partial credit.</summary>
    public bool HasPartialCredit(XElement interaction) => IsSingle(interaction)
        && ListMapped(interaction).Select(entry => entry.Key)
            .Except(ListCorrect(interaction).Concat(ListBest(interaction)), StringComparer.Ordinal).Any();

    /// <summary>Returns a gap's accepted answers, including numbers without trailing zeros.</summary>
    public IEnumerable<string> GetGapAnswers(XElement gap)
    {
        var answers = ListCorrect(gap).Concat(ListBest(gap));
        if (IsNumber(gap))
        {
            answers = answers.SelectMany(
                answer => new[] { BankItem.FormatNumber(ReadTolerance(gap, answer).Right), answer });
        }

        return answers.Distinct(StringComparer.Ordinal);
    }

    /// <summary>Returns the accepted range around a correct number.</summary>
    public QtiTolerance ReadTolerance(XElement gap, string right) =>
        QtiTolerance.Read(_comparisons[GetResponse(gap)].Concat(_comparisons[""]), ParseDecimal(right));

    private static string GetResponse(XElement interaction) =>
        interaction.Attribute("response-identifier")?.Value ?? "";

    private string? Declared(XElement interaction, string attribute) =>
        FindDeclaration(interaction)?.Attribute(attribute)?.Value;

    private XElement? FindDeclaration(XElement interaction) =>
        _declarations[GetResponse(interaction)].FirstOrDefault();

    private IEnumerable<string> ListCorrect(XElement interaction)
    {
        var declaration = FindDeclaration(interaction);
        if (declaration is null || Find(declaration, "correct-response") is not { } right)
        {
            return [];
        }

        return All(right, "value").Select(value => value.Value.Trim());
    }

    private IEnumerable<string> ListBest(XElement interaction) => ListMapped(interaction)
        .GroupBy(entry => entry.Worth, entry => entry.Key)
        .MaxBy(entries => entries.Key) ?? Enumerable.Empty<string>();

    private IEnumerable<(string Key, decimal Worth)> ListMapped(XElement interaction) =>
        from entry in All(FindDeclaration(interaction) ?? interaction, "map-entry")
        let worth = ParseDecimal(entry.Attribute("mapped-value")?.Value ?? "0")
        where worth > 0
        select (entry.Attribute("map-key")?.Value ?? "", worth);
}
