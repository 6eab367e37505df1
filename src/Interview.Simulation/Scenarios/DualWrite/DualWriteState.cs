using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.DualWrite;

/// <summary>What is stored, published and delivered.</summary>
/// <param name="Service">How many of its calls the service has made.</param>
/// <param name="IsDown">Whether the service has crashed.</param>
/// <param name="HasRow">Whether the row is stored.</param>
/// <param name="Relay">What the relay does next.</param>
/// <param name="RelayCrashes">The number of relay crashes left.</param>
/// <param name="Published">The number of copies of the event in the broker's log.</param>
/// <param name="Delivered">The number of copies delivered.</param>
/// <param name="Effects">The number of times the consumer applied its effect.</param>
internal sealed record DualWriteState(
    int Service, bool IsDown, bool HasRow, RelayStep Relay, int RelayCrashes, int Published, int Delivered, int Effects)
    : IDigested
{
    public void AddTo(Fingerprint digest) => digest
        .Add(Service).Add(IsDown ? 1 : 0).Add(HasRow ? 1 : 0).Add((int)Relay).Add(RelayCrashes)
        .Add(Published).Add(Delivered).Add(Effects);
}

/// <summary>What a relay does next.</summary>
internal enum RelayStep
{
    /// <summary>The relay looks for unpublished changes.</summary>
    Fetch,

    /// <summary>The relay publishes the change that it fetched.</summary>
    Publish,

    /// <summary>The relay marks the change as published.</summary>
    Mark,

    /// <summary>The relay has crashed.</summary>
    Down,

    /// <summary>The relay has nothing left to do.</summary>
    Idle,
}
