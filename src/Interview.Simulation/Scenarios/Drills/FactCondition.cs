using System.Globalization;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>
/// A condition on a value that a scenario computes, such as <c>works</c> is <c>both</c> or <c>goodput</c> is <c>&gt;=
/// 80</c>.
/// </summary>
public sealed record FactCondition
{
    private static readonly string[] Comparisons = [">=", "<=", ">", "<"];

    private readonly string _comparison;
    private readonly string _value;

    private FactCondition(FactDefinition fact, string comparison, string value)
    {
        Fact = fact;
        _comparison = comparison;
        _value = value;
    }

    /// <summary>The fact that the condition tests.</summary>
    public FactDefinition Fact { get; }

    /// <summary>The condition in words, such as "Goodput: at least 80 %".</summary>
    public string Text => $"{Fact.Label}: {Requirement}";

    /// <summary>What the value has to be, such as "at least 80 %".</summary>
    public string Requirement
    {
        get
        {
            var words = _comparison switch
            {
                ">=" => $"at least {_value}",
                "<=" => $"at most {_value}",
                ">" => $"more than {_value}",
                "<" => $"less than {_value}",
                _ => _value,
            };
            return Fact.Unit.Length > 0 ? $"{words} {Fact.GetUnit(_value)}" : words;
        }
    }

    /// <summary>Parses a condition on a fact's value.</summary>
    /// <param name="fact">The fact that the condition tests.</param>
    /// <param name="text">
    /// A value that <see cref="FactValue.IsMatchedBy"/> accepts, or one of <c>&gt;= &lt;= &gt; &lt;</c> followed by a
    /// number.
    /// </param>
    /// <exception cref="FormatException">The value is missing, or a comparison's operand isn't a number.</exception>
    public static FactCondition Read(FactDefinition fact, string text)
    {
        var trimmed = text.Trim();
        var comparison = Comparisons.FirstOrDefault(
            known => trimmed.StartsWith(known, StringComparison.Ordinal)) ?? string.Empty;
        var value = trimmed[comparison.Length..].Trim();
        var isValid = value.Length > 0 && (comparison.Length == 0 || NumberText.Read(value) is not null);
        if (isValid)
        {
            return new FactCondition(fact, comparison, value);
        }

        throw new FormatException(string.Create(
            CultureInfo.InvariantCulture, $"\"{text}\" isn't a valid value or comparison."));
    }

    /// <summary>Determines whether a run meets the condition. Non-numeric facts fail ordering comparisons.</summary>
    /// <param name="run">A run of the scenario.</param>
    public bool IsMetBy(ScenarioRun run) => Matches(run.Find(Fact.Name)!.Value);

    /// <summary>Determines whether a value meets the condition.</summary>
    /// <param name="value">The value to check.</param>
    public bool Matches(FactValue value)
    {
        if (_comparison.Length == 0)
        {
            return value.IsMatchedBy(_value);
        }

        var order = NumberText.Read(value.Text)?.ComparedWith(NumberText.Read(_value)!);
        return _comparison switch
        {
            ">=" => order >= 0,
            "<=" => order <= 0,
            ">" => order > 0,
            _ => order < 0,
        };
    }
}
