using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Checking;
using Interview.Simulation.Formulas;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Families;

/// <summary>Resolves a variant's names to drawn values or scenario facts.</summary>
internal sealed class VariantValues
{
    private const ulong Seed = 0;

    private readonly ImmutableSortedDictionary<string, string> _varied;
    private readonly Lazy<ImmutableArray<Fact>> _facts;

    public VariantValues(ImmutableSortedDictionary<string, string> varied, Func<string?> scenario)
    {
        _varied = varied;
        _facts = new Lazy<ImmutableArray<Fact>>(() => Run(scenario()));
    }

    /// <summary>Returns the display text for a name, or null if it's unknown.</summary>
    public string? Text(string name) => _varied.GetValueOrDefault(name) ?? Fact(name)?.Text;

    /// <summary>Returns a name's value for formulas, as a number or string, or null if it's unknown.</summary>
    public object? Number(string name)
    {
        if (!_varied.ContainsKey(name) && Fact(name) is FractionValue fraction)
        {
            return fraction.Number.ToDouble().ToRoundedDecimal();
        }

        var text = Text(name);
        if (text is null)
        {
            return null;
        }

        return decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : text;
    }

    private FactValue? Fact(string name) => _facts.Value.FirstOrDefault(fact => fact.Definition.Name == name)?.Value;

    private static ImmutableArray<Fact> Run(string? link)
    {
        if (link is null || !ScenarioLink.FindProblems(link).IsEmpty)
        {
            return [];
        }

        var (scenario, settings) = ScenarioLink.Read(link);
        return scenario.Run(settings, Seed).Facts;
    }
}
