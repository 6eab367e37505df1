using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.RetryStorm;

/// <summary>Chart data for <c>retry-storm</c>: capacity, offered load, and goodput at each time step.</summary>
/// <param name="Load">Requests in each step, without retries.</param>
/// <param name="Steps">The steps, from 0.</param>
public sealed record RetryStormCurve(int Load, ImmutableArray<RetryStormStep> Steps)
{
    /// <summary>The first step of the dip in capacity.</summary>
    public const int DipFrom = RetryStormModel.DipFrom;

    /// <summary>The first step after the server's capacity recovers.</summary>
    public const int DipUntil = RetryStormModel.DipUntil;

    /// <summary>Simulates the capacity dip and the resulting retries, and returns the chart data.</summary>
    /// <param name="settings">Settings of the scenario <c>retry-storm</c>.</param>
    public static RetryStormCurve Of(Settings settings)
    {
        var model = new RetryStormModel(settings);
        return new(model.Load, model.Steps);
    }
}

/// <summary>The server's capacity, offered load, and goodput during one time step.</summary>
/// <param name="Number">The zero-based step number.</param>
/// <param name="Capacity">The number of calls that the server can handle.</param>
/// <param name="Offered">The number of incoming calls, including retries.</param>
/// <param name="Goodput">The number of requests served successfully.</param>
public sealed record RetryStormStep(int Number, int Capacity, decimal Offered, int Goodput);
