using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios;

/// <summary>What learners read for the settings of a scenario and for their values.</summary>
/// <param name="words">Words by name (<c>w</c>), and by name and value (<c>crash=p3</c>), as in addresses.</param>
public sealed class SettingWords(IReadOnlyDictionary<string, string> words)
{
    /// <summary>No words: settings go by their labels, and values as in addresses.</summary>
    public static SettingWords None { get; } = new(ImmutableDictionary<string, string>.Empty);

    /// <summary>What a setting is called.</summary>
    /// <param name="parameter">The setting.</param>
    public string NameOf(Parameter parameter) => words.GetValueOrDefault(parameter.Name, parameter.Label);

    /// <summary>What a value is called; that of a switch is "yes" or "no".</summary>
    /// <param name="parameter">The setting.</param>
    /// <param name="value">The value as it stands in an address.</param>
    public string ValueOf(Parameter parameter, string value) => parameter is Switch
        ? value == Switch.On ? "yes" : "no"
        : words.GetValueOrDefault($"{parameter.Name}={value}", value);

    /// <summary>A setting with its value, such as "Replicas: 3".</summary>
    /// <param name="parameter">The setting.</param>
    /// <param name="value">The value as it stands in an address.</param>
    public string Describe(Parameter parameter, string value) => $"{NameOf(parameter)}: {ValueOf(parameter, value)}";

    /// <summary>Reads settings, and says in these words what had to be replaced.</summary>
    /// <param name="scenario">Whose parameters.</param>
    /// <param name="given">Names and values as they stand in an address.</param>
    public SettingsReading Read(IScenario scenario, IEnumerable<KeyValuePair<string, string>> given) =>
        new SettingsReader(scenario, this).Read(given);

    /// <summary>Changes one value, and says in these words what had to be replaced.</summary>
    /// <param name="settings">The settings so far.</param>
    /// <param name="name">The parameter's name.</param>
    /// <param name="value">Its value as it stands in an address.</param>
    public SettingsReading Change(Settings settings, string name, string value) =>
        settings.With([KeyValuePair.Create(name, value)], this);
}
