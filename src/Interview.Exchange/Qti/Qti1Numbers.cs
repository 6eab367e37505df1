using System.Net;
using System.Xml.Linq;
using Interview.Exchange.Items;

namespace Interview.Exchange.Qti;

/// <summary>Reads the numeric answer and tolerance of a QTI 1.2 item.</summary>
internal static class Qti1Numbers
{
    /// <summary>Whether a response takes a number.</summary>
    public static bool IsNumber(XElement response) => response.Name == "response_num"
        || response.Descendants("render_fib").Attributes("fibtype")
            .Any(type => type.Value is "Decimal" or "Integer" or "Scientific");

    /// <summary>Builds a numeric question from scoring rules that accept a value or a range.</summary>
    public static Item FromRules(Item item, Qti1Rules rules, Action<string> lose)
    {
        // Canvas saves a row that its author left empty as the number 0.
        var rule = rules.Scoring.OrderByDescending(each => each.Score).ThenBy(IsZero).FirstOrDefault()
            ?? throw new UnreadableException("It doesn't specify a correct answer.");
        if (rules.Scoring.Skip(1).Any() || rule.Tests("varequal").Skip(1).Any())
        {
            lose("Another number that earns credit was skipped.");
        }

        var exact = First("varequal");
        var low = First("vargte", "vargt");
        var high = First("varlte", "varlt");
        if (low is not null && high is not null)
        {
            return ToNumeric(item, (low.Value + high.Value) / 2, (high.Value - low.Value) / 2);
        }

        if (exact is not null && low is null && high is null)
        {
            return ToNumeric(item, exact.Value, 0);
        }

        throw new UnreadableException("It accepts any number above or below a limit.");

        decimal? First(params string[] names) =>
            rule.Tests(names).FirstOrDefault() is { } test ? QtiAnswers.ParseDecimal(test.Value) : null;
    }

    /// <summary>Converts a Canvas formula question to a numeric one, using its first generated values.</summary>
    /// <param name="item">The question as parsed so far.</param>
    /// <param name="formula">The element with its variables.</param>
    /// <param name="html">Its text, with the names of the variables in brackets.</param>
    /// <param name="read">Turns HTML into Markdown.</param>
    public static Item FromFormula(Item item, XElement formula, string html, Func<string, string> read)
    {
        var set = formula.Descendants("var_set").FirstOrDefault();
        if (set?.Element("answer") is not { } answer)
        {
            throw new UnreadableException("Its answer comes from a formula, and no values were generated for it.");
        }

        var values = set.Elements("var").ToLookup(
            variable => variable.Attribute("name")?.Value ?? "", variable => variable.Value, StringComparer.Ordinal);
        var text = Qti1Blanks.Fill(html, name => WebUtility.HtmlEncode(values[name].FirstOrDefault()));
        var right = QtiAnswers.ParseDecimal(answer.Value);
        var margin = formula.Element("answer_tolerance");
        var written = margin?.Value.Trim() ?? "";
        var size = written.Length == 0 ? 0 : QtiAnswers.ParseDecimal(written.TrimEnd('%'));
        var isPercent = written.EndsWith('%') || margin?.Attribute("margin_type")?.Value == "percent";
        return ToNumeric(item with { Prompt = read(text) }, right, isPercent ? right * size / 100 : size);
    }

    private static bool IsZero(Qti1Rule rule) =>
        rule.Tests("varequal", "vargte", "varlte").All(test => test.Value.Trim() is "0" or "0.0");

    private static Item ToNumeric(Item item, decimal right, decimal tolerance) => item with
    {
        Kind = ItemKind.Numeric,
        Tolerance = Math.Abs(tolerance),
        Parts = [new ItemPart(BankItem.FormatNumber(right))],
    };
}
