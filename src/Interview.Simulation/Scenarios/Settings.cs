using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios;

/// <summary>Values for all parameters of a scenario, each within its range.</summary>
/// <remarks>Settings of the same scenario with the same values are equal.</remarks>
public sealed class Settings : IEquatable<Settings>
{
    private readonly IScenario _scenario;
    private readonly ImmutableArray<string> _values;

    internal Settings(IScenario scenario, ImmutableArray<string> values)
    {
        _scenario = scenario;
        _values = values;
        Query = string.Join('&', scenario.Parameters.Zip(values, (parameter, value) => $"{parameter.Name}={value}"));
    }

    /// <summary>The settings in their address form, every parameter named, in the order of declaration.</summary>
    public string Query { get; }

    /// <summary>Reads settings; a value that cannot be used is replaced by the nearest one, and said.</summary>
    /// <param name="scenario">Whose parameters.</param>
    /// <param name="given">Names and values as given; a name given twice counts once, the first time.</param>
    public static SettingsReading Read(IScenario scenario, IEnumerable<KeyValuePair<string, string>> given) =>
        new SettingsReader(scenario, words: null).Read(given);

    /// <summary>Reads settings from their address form; a value that cannot be used is replaced, and said.</summary>
    /// <param name="scenario">Whose parameters.</param>
    /// <param name="query">Names and values such as <c>n=3&amp;w=2</c>; empty for the default settings.</param>
    public static SettingsReading Read(IScenario scenario, string query) => Read(
        scenario,
        query.Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Select(pair => pair.Split('=', 2))
            .Select(pair => KeyValuePair.Create(Unescaped(pair[0]), pair.Length > 1 ? Unescaped(pair[1]) : "")));

    /// <summary>These settings with one value changed; one that cannot be used is replaced, and said.</summary>
    /// <param name="name">The parameter's name.</param>
    /// <param name="value">Its value as it stands in an address.</param>
    public SettingsReading With(string name, string value) => With([KeyValuePair.Create(name, value)]);

    /// <summary>These settings with some values changed; what cannot be used is replaced, and said.</summary>
    /// <param name="changes">Names and values.</param>
    public SettingsReading With(IReadOnlyCollection<KeyValuePair<string, string>> changes) =>
        With(changes, words: null);

    /// <summary>The value of a <see cref="WholeNumber"/>.</summary>
    /// <param name="name">The parameter's name.</param>
    public int Whole(string name) => int.Parse(ValueOf<WholeNumber>(name), CultureInfo.InvariantCulture);

    /// <summary>The value of a <see cref="DecimalNumber"/>.</summary>
    /// <param name="name">The parameter's name.</param>
    public decimal Number(string name) =>
        decimal.Parse(ValueOf<DecimalNumber>(name), NumberStyles.Number, CultureInfo.InvariantCulture);

    /// <summary>Whether a <see cref="Switch"/> is on.</summary>
    /// <param name="name">The parameter's name.</param>
    public bool IsOn(string name) => string.Equals(ValueOf<Switch>(name), Switch.On, StringComparison.Ordinal);

    /// <summary>The value of a parameter as it stands in an address: <c>3</c>, <c>on</c>, <c>two-choices</c>.</summary>
    /// <param name="name">The parameter's name.</param>
    public string Text(string name) => ValueOf<Parameter>(name);

    /// <summary>The largest value that a parameter may have beside these others.</summary>
    /// <param name="parameter">A parameter of the same scenario.</param>
    public int Largest(WholeNumber parameter) =>
        parameter.AtMost is { } other ? Math.Min(parameter.Max, Whole(other)) : parameter.Max;

    /// <inheritdoc/>
    public bool Equals(Settings? other) =>
        other is not null
        && string.Equals(_scenario.Id, other._scenario.Id, StringComparison.Ordinal)
        && string.Equals(Query, other.Query, StringComparison.Ordinal);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as Settings);

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)Fingerprint.Of(Query));

    internal SettingsReading With(IReadOnlyCollection<KeyValuePair<string, string>> changes, SettingWords? words) =>
        new SettingsReader(_scenario, words).Read(changes.Concat(_scenario.Parameters
            .Where(kept => !changes.Any(change => string.Equals(change.Key, kept.Name, StringComparison.Ordinal)))
            .Select(kept => KeyValuePair.Create(kept.Name, Text(kept.Name)))));

    private static string Unescaped(string text) => Uri.UnescapeDataString(text.Replace('+', ' '));

    private string ValueOf<TParameter>(string name)
        where TParameter : Parameter
    {
        for (var i = 0; i < _values.Length; i++)
        {
            if (_scenario.Parameters[i] is TParameter parameter
                && string.Equals(parameter.Name, name, StringComparison.Ordinal))
            {
                return _values[i];
            }
        }

        throw new ArgumentException(
            $"The scenario {_scenario.Id} has no {typeof(TParameter).Name} named \"{name}\".", nameof(name));
    }
}

/// <summary>Settings, and what was wrong with the values given.</summary>
/// <param name="Settings">Usable settings, whatever was given.</param>
/// <param name="Notices">One sentence for each value that was changed, unknown or unreadable; may be empty.</param>
public sealed record SettingsReading(Settings Settings, ImmutableArray<string> Notices);
