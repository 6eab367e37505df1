using System.Collections.Immutable;
using System.Globalization;
using System.Xml.Linq;

namespace Interview.Exchange.Qti;

/// <summary>The scoring rules of a QTI 1.2 item, from which its correct answers are inferred.</summary>
internal sealed class Qti1Rules
{
    private readonly ImmutableArray<Qti1Rule> _all;
    private readonly ILookup<string, (Qti1Rule Rule, string Value)> _answers;

    /// <summary>Reads the rules of an item.</summary>
    public Qti1Rules(XElement item)
    {
        _all = [.. item.Descendants("respcondition").Select(rule => new Qti1Rule(rule, GetScore(rule)))];
        _answers = _all
            .SelectMany(rule => rule.Tests("varequal").Select(test => (Rule: rule, Test: test)))
            .ToLookup(
                each => each.Test.Attribute("respident")?.Value.Trim() ?? "",
                each => (each.Rule, each.Test.Value.Trim()),
                StringComparer.Ordinal);
    }

    /// <summary>The rules that give a score, the best first.</summary>
    public IEnumerable<Qti1Rule> Scoring => _all.Where(rule => rule.Score > 0).OrderByDescending(rule => rule.Score);

    /// <summary>The answers to a response that earn anything, in the order of the rules.</summary>
    public ImmutableArray<string> ListScoring(XElement response) => ListByMinScore(response, minScore: 0);

    /// <summary>Returns a response's highest-scoring answers.</summary>
    public ImmutableArray<string> ListBest(XElement response)
    {
        var bestScore = _answers[Qti1Quiz.GetName(response)].Select(answer => answer.Rule.Score).DefaultIfEmpty().Max();
        return ListByMinScore(response, bestScore);
    }

    /// <summary>Returns the feedback IDs of non-scoring rules that test one answer, keyed by that answer.</summary>
    public ILookup<string, string> Feedback() => _all
        .Where(rule => rule.Score <= 0 && rule.Tests("varequal").Take(2).Count() == 1)
        .SelectMany(rule => rule.Feedback.Select(name => (Answer: rule.Tests("varequal").First().Value, Name: name)))
        .ToLookup(each => each.Answer.Trim(), each => each.Name, StringComparer.Ordinal);

    private ImmutableArray<string> ListByMinScore(XElement response, decimal minScore) =>
    [
        .. _answers[Qti1Quiz.GetName(response)]
            .Where(answer => answer.Rule.Score > 0 && answer.Rule.Score >= minScore && answer.Value.Length > 0)
            .Select(answer => answer.Value)
            .Distinct(StringComparer.Ordinal),
    ];

    // Some programs also count wrong answers in a variable, which isn't the score.
    private static decimal GetScore(XElement rule) => rule.Elements("setvar")
        .Where(change => change.Attribute("action")?.Value is null or "Set" or "Add")
        .Where(change =>
            !(change.Attribute("varname")?.Value ?? "").Contains("incorrect", StringComparison.OrdinalIgnoreCase))
        .Select(change =>
            decimal.TryParse(change.Value, NumberStyles.Float, CultureInfo.InvariantCulture, out var score) ? score : 0)
        .FirstOrDefault();
}

/// <summary>A QTI 1.2 response condition and its outcome.</summary>
/// <param name="Element">The rule.</param>
/// <param name="Score">The score that the rule awards.</param>
internal sealed record Qti1Rule(XElement Element, decimal Score)
{
    /// <summary>The names of the feedback that it shows.</summary>
    public IEnumerable<string> Feedback =>
        Element.Elements("displayfeedback").Select(shown => shown.Attribute("linkrefid")?.Value ?? "");

    /// <summary>Returns the comparisons with the given element names, excluding negated ones.</summary>
    public IEnumerable<XElement> Tests(params string[] names) => Element.Elements("conditionvar").Descendants()
        .Where(test => names.Contains(test.Name.LocalName, StringComparer.Ordinal) && !test.Ancestors("not").Any());
}
