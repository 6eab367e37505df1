using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>The search space of settings obtained by varying a given set of parameters.</summary>
internal sealed class SettingsSpace
{
    /// <summary>An integer parameter with more values than this is sampled instead of enumerated.</summary>
    private const int MaxValues = 200;

    /// <summary>The number of equal intervals at which a large range is sampled.</summary>
    private const int Samples = 20;

    private readonly Settings _settings;
    private readonly ImmutableArray<(string Name, ImmutableArray<string> Values)> _alternatives;

    /// <summary>Lists the alternative values of each parameter that can change.</summary>
    /// <param name="settings">The initial settings.</param>
    /// <param name="maySet">The names of the parameters that may have other values.</param>
    public SettingsSpace(IScenario scenario, Settings settings, ImmutableArray<string> maySet)
    {
        _settings = settings;
        var parameters =
            scenario.Parameters.Where(parameter => maySet.Contains(parameter.Name, StringComparer.Ordinal)).ToList();
        IsExhaustive = parameters.TrueForAll(HasFewValues);
        _alternatives = [.. parameters.Select(
            parameter => (parameter.Name, GetOtherValues(parameter, settings.Text(parameter.Name))))];
    }

    /// <summary>Whether the space includes every value of every parameter, with no sampling.</summary>
    public bool IsExhaustive { get; }

    /// <summary>Enumerates the valid settings with their number of changes, fewest first.</summary>
    public IEnumerable<(Settings Settings, int Changes)> ByChanges()
    {
        for (var changes = 0; changes <= _alternatives.Length; changes++)
        {
            foreach (var chosen in EnumerateChanges(0, changes))
            {
                var reading = _settings.With(chosen);
                if (reading.Notices.IsEmpty)
                {
                    yield return (reading.Settings, changes);
                }
            }
        }
    }

    /// <summary>Counts the parameters whose values differ between two sets of settings.</summary>
    public static int Changes(IScenario scenario, Settings left, Settings right) => scenario.Parameters.Count(
        parameter => !string.Equals(left.Text(parameter.Name), right.Text(parameter.Name), StringComparison.Ordinal));

    /// <summary>Enumerates the ways to change a given number of parameters, starting at an index.</summary>
    private IEnumerable<ImmutableArray<KeyValuePair<string, string>>> EnumerateChanges(int from, int changes)
    {
        if (changes == 0)
        {
            yield return [];
            yield break;
        }

        for (var i = from; i <= _alternatives.Length - changes; i++)
        {
            foreach (var value in _alternatives[i].Values)
            {
                foreach (var rest in EnumerateChanges(i + 1, changes - 1))
                {
                    yield return rest.Insert(0, KeyValuePair.Create(_alternatives[i].Name, value));
                }
            }
        }
    }

    private static bool HasFewValues(Parameter parameter) => parameter switch
    {
        WholeNumber whole => (long)whole.Max - whole.Min < MaxValues,
        DecimalNumber => false,
        Switch or OneOf => true,
    };

    private static ImmutableArray<string> GetOtherValues(Parameter parameter, string value) =>
    [
        .. Values(parameter).Distinct(StringComparer.Ordinal)
            .Where(other => !string.Equals(other, value, StringComparison.Ordinal)),
    ];

    private static IEnumerable<string> Values(Parameter parameter) => parameter switch
    {
        WholeNumber whole when HasFewValues(whole) =>
            Enumerable.Range(whole.Min, whole.Max - whole.Min + 1).Select(Text),
        WholeNumber whole => SampleRange(whole.Min, whole.Max).Select(number => Text((int)number)),
        DecimalNumber number => SampleRange(number.Min, number.Max).Select(Text),
        Switch => [Switch.On, Switch.Off],
        OneOf choice => choice.Values,
    };

    private static IEnumerable<decimal> SampleRange(decimal from, decimal to) =>
        Enumerable.Range(0, Samples + 1).Select(i => from + ((to - from) * i / Samples));

    private static string Text<T>(T number)
        where T : IFormattable => number.ToString(format: null, CultureInfo.InvariantCulture);
}
