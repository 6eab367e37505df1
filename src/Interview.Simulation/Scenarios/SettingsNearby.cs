using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios;

/// <summary>Enumerates the settings that differ from the given ones in one parameter, then in two.</summary>
internal sealed class SettingsNearby(IScenario scenario, Settings settings)
{
    /// <summary>The maximum values per parameter in two-parameter changes, to keep sorting fast.</summary>
    private const int MaxValuesInPairs = 12;

    private readonly ImmutableArray<ImmutableArray<NearValue>> _values =
        [.. scenario.Parameters.Select(parameter => NearValue.Of(parameter, settings.Text(parameter.Name)))];

    /// <summary>Returns the nearby settings, smallest change first. Ties go to the earlier parameter.</summary>
    public IEnumerable<(Settings Settings, ImmutableArray<SettingChange> Changes)> Nearest()
    {
        foreach (var change in Singles().OrderBy(change => change.Value.Distance))
        {
            if (TryApply([change]) is { } nearby)
            {
                yield return nearby;
            }
        }

        foreach (var (first, second) in Pairs().OrderBy(pair => pair.First.Value.Distance + pair.Second.Value.Distance))
        {
            if (TryApply([first, second]) is { } nearby)
            {
                yield return nearby;
            }
        }
    }

    private IEnumerable<Change> Singles() => Enumerable.Range(0, _values.Length)
        .SelectMany(parameter => _values[parameter].Select(value => new Change(parameter, value)));

    private IEnumerable<(Change First, Change Second)> Pairs() =>
        from first in Enumerable.Range(0, _values.Length)
        from second in Enumerable.Range(first + 1, _values.Length - first - 1)
        from firstValue in _values[first].Take(MaxValuesInPairs)
        from secondValue in _values[second].Take(MaxValuesInPairs)
        select (new Change(first, firstValue), new Change(second, secondValue));

    /// <summary>Applies changes to the settings, or returns null if the values are incompatible.</summary>
    private (Settings Settings, ImmutableArray<SettingChange> Changes)? TryApply(IEnumerable<Change> changes)
    {
        ImmutableArray<SettingChange> settingChanges = [.. changes.Select(ToSettingChange)];
        var newValues = settingChanges.Select(change => KeyValuePair.Create(change.Parameter.Name, change.To));
        var reading = settings.With([.. newValues]);
        return reading.Notices.IsEmpty ? (reading.Settings, settingChanges) : null;
    }

    private SettingChange ToSettingChange(Change change)
    {
        var parameter = scenario.Parameters[change.Parameter];
        return new SettingChange(parameter, settings.Text(parameter.Name), change.Value.Text);
    }

    private sealed record Change(int Parameter, NearValue Value);
}
