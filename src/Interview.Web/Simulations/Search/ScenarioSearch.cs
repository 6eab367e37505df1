using Interview.Playback.Runs;
using Interview.Playback.Search;
using Interview.Simulation.Scenarios;
using Interview.Web.Shared.Scheduling;

namespace Interview.Web.Simulations.Search;

/// <summary>Schedules the search that a scenario's URL requests.</summary>
internal static class ScenarioSearch
{
    private const int BytesPerChoice = 64;

    /// <summary>Runs the search that the URL requests, or returns null if there is none.</summary>
    public static async Task<RunSearch?> RunIfRequested(
        ScenarioView view, ComputationScheduler scheduler, HttpContext context)
    {
        if (view.Scenario is not IPlayableScenario playable || !view.Query.Contains(ScenarioPageUrl.FindKey))
        {
            return null;
        }

        // Free the page's slot first, or the search would wait for it.
        context.Features.Get<Job>()?.Dispose();
        var query = context.Request.QueryString.ToString();
        var search = new Computation<RunSearch>(
            cancel => RunSearch.Execute(view, playable.Model(view.State.Settings), cancel))
        {
            TimeLimit = SearchBounds.Timeout,
            CacheKey = (view.Scenario.Id, view.Story, query),
            EstimateBytes = found =>
                (sizeof(char) * query.Length) + (BytesPerChoice * (found.Answer.Choices?.Length ?? 0)),
        };
        return await scheduler.Run(Requester.From(context), search, context.RequestAborted);
    }
}
