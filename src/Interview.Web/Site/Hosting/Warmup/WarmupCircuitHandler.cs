using Microsoft.AspNetCore.Components.Server.Circuits;

namespace Interview.Web.Site.Hosting.Warmup;

/// <summary>Makes the warm-up wait for the events of interactive pages.</summary>
internal sealed class WarmupCircuitHandler(WarmupGate gate) : CircuitHandler
{
    /// <inheritdoc/>
    public override Func<CircuitInboundActivityContext, Task> CreateInboundActivityHandler(
        Func<CircuitInboundActivityContext, Task> next)
    {
        if (gate.IsComplete)
        {
            return next;
        }

        return activity => gate.Track(() => next(activity));
    }
}
