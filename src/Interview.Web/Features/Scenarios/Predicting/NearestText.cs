using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Scenarios;
using Interview.Web.Features.Scenarios.Search;

namespace Interview.Web.Features.Scenarios.Predicting;

/// <summary>Finds what would have to change for a prediction to be right, and says it.</summary>
internal static class NearestText
{
    /// <summary>An answer after this time comes too late to be read with the verdict.</summary>
    private static readonly TimeSpan Most = TimeSpan.FromSeconds(2);

    /// <summary>The nearest settings under which the prediction is right; null if nobody waits any more.</summary>
    public static async Task<NearestSettings?> Find(SearchQueue queue, ScenarioState state, CancellationToken cancel)
    {
        try
        {
            return await queue.Run(
                late => NearestSettings.Find(state.Scenario, state.Settings, state.Prediction.Fact, state.Said!, late),
                Most,
                cancel);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>The changes: “Replicas: 5” instead of “3”.</summary>
    public static string Of(ImmutableArray<SettingChange> changes, SettingWords words) => string.Join(
        " and ",
        changes.Select(change => $"“{words.Describe(change.Parameter, change.To)}” "
            + $"instead of “{words.ValueOf(change.Parameter, change.From)}”"));

    public static string None(string said, int tried) => string.Create(
        CultureInfo.InvariantCulture, $"No similar setup gives “{said}” ({tried} tried).");
}
