using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Claims;

/// <summary>Reads a claim's scenario settings, and reports any that the scenario doesn't have.</summary>
internal sealed class ClaimSettings(IScenario scenario, Fields fields, FaultList faults)
{
    /// <summary>Reads the settings that the candidate specifies.</summary>
    public ImmutableArray<Parameter> ReadClaimed()
    {
        var names = fields.Texts("claimed");
        if (names.IsEmpty)
        {
            faults.Add(fields.LineOf("claimed"), "The claim has no settings.", "Add claimed: with some settings.");
        }

        foreach (var unknown in names.Where(name => Find(name.Value) is null))
        {
            faults.Add(
                unknown.Line,
                $"The scenario has no setting \"{unknown.Value}\".",
                $"It has {string.Join(", ", scenario.Parameters.Select(known => known.Name))}.");
        }

        return [.. names.Select(name => Find(name.Value)).OfType<Parameter>().Distinct()];
    }

    /// <summary>Reads the settings that the search varies, which exclude the claimed ones.</summary>
    public ImmutableArray<VariedSetting> ReadVaried(ImmutableArray<Parameter> claimed)
    {
        var map = fields.Map("varied");
        if (map is null)
        {
            return [];
        }

        var varied = new Fields(map, faults, scenario.Parameters.Except(claimed).Select(other => other.Name));
        var settings = map.Entries
            .Where(entry => Find(entry.Key) is not null)
            .Select(entry => new VariedSetting(entry.Key, ReadValues(varied, entry, Find(entry.Key)!)))
            .ToImmutableArray();
        if (CountRuns(settings) > Claim.MaxRuns)
        {
            faults.Add(
                fields.LineOf("varied"),
                $"There are more than {Claim.MaxRuns} runs to check.",
                "List fewer values.");
        }

        return settings;
    }

    /// <summary>Reads the invariant that must hold, or returns null if none is named.</summary>
    public Invariant? ReadInvariant()
    {
        var name = fields.OptionalText("invariant");
        var invariant = scenario.Invariants.FirstOrDefault(known => known.Name == name);
        if (invariant is null && !string.IsNullOrEmpty(name))
        {
            faults.Add(
                fields.LineOf("invariant"),
                $"The scenario has no invariant \"{name}\".",
                $"It has {string.Join(", ", scenario.Invariants.Select(known => known.Name))}.");
        }

        return invariant;
    }

    /// <summary>A design that is given as an example.</summary>
    public Settings ReadExample(string key, ImmutableArray<Parameter> claimed)
    {
        if (!fields.Has(key))
        {
            fields.ReportMissing(key);
        }

        var map = fields.Map(key) ?? new YamlMap(fields.LineOf(key), []);
        var example = new Fields(map, faults, claimed.Select(setting => setting.Name));
        var values = claimed
            .Where(setting => example.Has(setting.Name))
            .Select(setting => KeyValuePair.Create(setting.Name, example.Text(setting.Name)));
        var (settings, notices) = Settings.Read(scenario, values);
        Report(notices, fields.LineOf(key));
        return settings;
    }

    private static double CountRuns(ImmutableArray<VariedSetting> settings)
    {
        var runs = 1.0;
        foreach (var setting in settings)
        {
            runs *= setting.Values.Length;
        }

        return runs;
    }

    private ImmutableArray<string> ReadValues(Fields varied, YamlEntry entry, Parameter parameter)
    {
        if (entry.Value is YamlText { Value: "" } && ListAllValues(parameter) is { IsEmpty: false } all)
        {
            return all;
        }

        var values = entry.Value is YamlList ? varied.Texts(entry.Key) : [];
        if (values.IsEmpty)
        {
            faults.Add(
                entry.Line,
                $"There is nothing to try for \"{entry.Key}\".",
                "List values, the mildest first: [0, 10].");
        }

        foreach (var value in values)
        {
            Report(FindProblems(parameter, value.Value), value.Line);
        }

        return [.. values.Select(value => value.Value)];
    }

    /// <summary>Every value, the default or the smallest number first; none if there are too many.</summary>
    private static ImmutableArray<string> ListAllValues(Parameter parameter) => parameter switch
    {
        WholeNumber number when number.Max - number.Min < Claim.MaxRuns =>
            [.. Enumerable.Range(number.Min, number.Max - number.Min + 1).Select(Text)],
        Switch { Default: true } => [Switch.On, Switch.Off],
        Switch => [Switch.Off, Switch.On],
        OneOf choice => choice.Values,
        WholeNumber or DecimalNumber => [],
    };

    /// <summary>Returns a value's errors that don't depend on the candidate's settings.</summary>
    private ImmutableArray<string> FindProblems(Parameter parameter, string value)
    {
        // If another setting bounds this one, validate against that setting's maximum.
        var bounds = scenario.Parameters.OfType<WholeNumber>()
            .Where(other => other.Name == (parameter as WholeNumber)?.AtMost)
            .Select(other => KeyValuePair.Create(other.Name, Text(other.Max)));
        return Settings.Read(scenario, bounds.Append(KeyValuePair.Create(parameter.Name, value))).Notices;
    }

    private void Report(ImmutableArray<string> notices, int line)
    {
        foreach (var notice in notices)
        {
            faults.Add(line, $"The scenario cannot be set up: {notice}", "Correct the value.");
        }
    }

    private Parameter? Find(string name) => scenario.Parameters.FirstOrDefault(known => known.Name == name);

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
