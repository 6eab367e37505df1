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

    /// <summary>The settings as a query string that lists every parameter in declaration order.</summary>
    public string Query { get; }

    /// <summary>
    /// Parses settings from name-value pairs. Invalid values are clamped or reset to the default, and reported.
    /// </summary>
    /// <param name="given">The parameter names and values. For a duplicate name, the first value wins.</param>
    public static SettingsReading Read(IScenario scenario, IEnumerable<KeyValuePair<string, string>> given) =>
        new SettingsReader(scenario, words: null).Read(given);

    /// <summary>Parses settings from a query string. Invalid values are replaced and reported.</summary>
    /// <param name="query">Names and values such as <c>n=3&amp;w=2</c>; empty for the default settings.</param>
    public static SettingsReading Read(IScenario scenario, string query) =>
        Read(scenario, query.Split('&', StringSplitOptions.RemoveEmptyEntries).Select(ParsePair));

    /// <summary>Returns a copy with one value changed. An invalid value is replaced and reported.</summary>
    /// <param name="name">The parameter's name.</param>
    /// <param name="value">The value, in query string form.</param>
    public SettingsReading With(string name, string value) => With([KeyValuePair.Create(name, value)]);

    /// <summary>Returns a copy with the given values changed. Invalid values are replaced and reported.</summary>
    /// <param name="changes">Names and values.</param>
    public SettingsReading With(IReadOnlyCollection<KeyValuePair<string, string>> changes) =>
        With(changes, words: null);

    /// <summary>Returns the integer value of a <see cref="WholeNumber"/> parameter.</summary>
    /// <param name="name">The parameter's name.</param>
    public int Whole(string name) => int.Parse(ValueOf<WholeNumber>(name), CultureInfo.InvariantCulture);

    /// <summary>Returns the value of a <see cref="DecimalNumber"/> parameter.</summary>
    /// <param name="name">The parameter's name.</param>
    public decimal Number(string name) =>
        decimal.Parse(ValueOf<DecimalNumber>(name), NumberStyles.Number, CultureInfo.InvariantCulture);

    /// <summary>Determines whether a <see cref="Switch"/> parameter is on.</summary>
    /// <param name="name">The parameter's name.</param>
    public bool IsOn(string name) => string.Equals(ValueOf<Switch>(name), Switch.On, StringComparison.Ordinal);

    /// <summary>Returns a parameter's value in query string form: <c>3</c>, <c>on</c>, <c>two-choices</c>.</summary>
    /// <param name="name">The parameter's name.</param>
    public string Text(string name) => ValueOf<Parameter>(name);

    /// <summary>Returns a parameter's maximum allowed value, given the values of the other settings.</summary>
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

    internal SettingsReading With(IReadOnlyCollection<KeyValuePair<string, string>> changes, SettingWords? words)
    {
        var unchanged = _scenario.Parameters
            .Select(parameter => parameter.Name)
            .Where(name => !changes.Any(change => string.Equals(change.Key, name, StringComparison.Ordinal)))
            .Select(name => KeyValuePair.Create(name, Text(name)));
        return new SettingsReader(_scenario, words).Read(changes.Concat(unchanged));
    }

    private static KeyValuePair<string, string> ParsePair(string pair)
    {
        var parts = pair.Split('=', 2);
        return KeyValuePair.Create(Unescape(parts[0]), parts.Length > 1 ? Unescape(parts[1]) : "");
    }

    private static string Unescape(string text) => Uri.UnescapeDataString(text.Replace('+', ' '));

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

/// <summary>The result of parsing settings: valid values, and notices about any corrected input.</summary>
/// <param name="Settings">Valid settings, regardless of the input.</param>
/// <param name="Notices">One sentence for each value that was changed, unknown or unreadable; may be empty.</param>
public sealed record SettingsReading(Settings Settings, ImmutableArray<string> Notices);
