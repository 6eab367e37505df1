using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Reading;

namespace Interview.Questions.Families;

/// <summary>Reads which values a family's file varies.</summary>
internal static class FamilyReader
{
    /// <summary>The key that makes a file a family.</summary>
    public const string Vary = "vary";

    /// <summary>The condition that the values have to meet.</summary>
    public const string Where = "where";

    private const int MaxCombinations = 500;

    /// <summary>Returns all combinations that meet the condition, or reports an error and returns none.</summary>
    /// <param name="template">The text of the file.</param>
    /// <param name="fields">Its keys.</param>
    /// <param name="faults">Collects the errors.</param>
    public static ImmutableArray<VariantText> Read(string template, Fields fields, FaultList faults)
    {
        IEnumerable<ImmutableSortedDictionary<string, string>> combinations =
            [ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal)];
        var count = 1L;
        foreach (var entry in fields.Map(Vary)?.Entries ?? [])
        {
            var values = ReadValues(entry, faults);
            count = Math.Min(count * values.Length, int.MaxValue);
            combinations =
                from combination in combinations
                from value in values
                select combination.SetItem(entry.Key, value);
        }

        // A name without values already has its fault.
        if (count == 0)
        {
            return [];
        }

        if (count > MaxCombinations)
        {
            faults.Add(
                fields.LineOf(Vary),
                $"The values make {count} combinations.",
                $"Vary them so that there are 1 to {MaxCombinations}.");
            return [];
        }

        var scenario = fields.OptionalText("scenario");
        var texts = combinations.Select(varied => new VariantText(template, scenario, varied));
        var condition = fields.OptionalText(Where);
        if (condition is null)
        {
            return [.. texts];
        }

        return Filter(condition, texts, fields.LineOf(Where), faults);
    }

    private static ImmutableArray<VariantText> Filter(
        string condition, IEnumerable<VariantText> texts, int line, FaultList faults)
    {
        var matching = ImmutableArray.CreateBuilder<VariantText>();
        foreach (var text in texts)
        {
            var (result, problem) = text.Meets(condition);
            if (result is not ("true" or "false"))
            {
                faults.Add(
                    line, $"The condition cannot be computed: {problem ?? "it isn't a comparison"}.", "Correct it.");
                return [];
            }

            if (result == "true")
            {
                matching.Add(text);
            }
        }

        if (matching.Count == 0)
        {
            faults.Add(line, "No combination of the values meets the condition.", "Correct it, or give other values.");
        }

        return matching.ToImmutable();
    }

    private static ImmutableArray<string> ReadValues(YamlEntry entry, FaultList faults)
    {
        var values = entry.Value switch
        {
            YamlList list =>
                [.. list.Items.OfType<YamlText>().Select(item => item.Value).Where(text => text.Length > 0)],
            YamlText text => ParseRange(text.Value),
            YamlMap => [],
        };
        if (values.IsEmpty)
        {
            faults.Add(
                entry.Line,
                $"\"{entry.Key}\" has no values.",
                $"Write a list such as [3, 5], or a range such as 1..3 with at most {MaxCombinations} values.");
        }

        return values;
    }

    private static ImmutableArray<string> ParseRange(string text)
    {
        var ends = text.Split("..");
        if (ends.Length != 2 || !TryParseInteger(ends[0], out var first) || !TryParseInteger(ends[1], out var last))
        {
            return [];
        }

        var count = (long)last - first + 1;
        if (count is < 1 or > MaxCombinations)
        {
            return [];
        }

        return [.. Enumerable.Range(first, (int)count).Select(number => number.ToString(CultureInfo.InvariantCulture))];
    }

    private static bool TryParseInteger(string text, out int number) =>
        int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out number);
}
