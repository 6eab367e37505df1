using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.OutboxRelay;

/// <summary>Builds the trace of a failing run of the relays, if one exists.</summary>
internal static class OutboxRelayTrace
{
    public static Trace Build(Settings settings)
    {
        var relay = settings.Text(OutboxRelayScenario.Relay);
        var hasCrash = settings.IsOn(OutboxRelayScenario.Crash);
        return relay is OutboxRelayScenario.Shared or OutboxRelayScenario.ByKey
            ? new PublishingTrace(relay, settings.Whole(OutboxRelayScenario.Relays), hasCrash).Run()
            : new CommitTrace(relay, settings.Whole(OutboxRelayScenario.Transactions), hasCrash).Run();
    }
}
