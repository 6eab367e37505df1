using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.ClusterSize;

/// <summary>The <c>cluster-size</c> state machine with sites: the outage, and then a write to each group.</summary>
internal sealed class SiteOutageSystem(SiteOutage outage) : GuardedSystem<SiteOutageState>(
    [new("client", "client"), .. outage.Nodes.Select(node => new Lane(node.Name, $"voter in site {node.Site}"))])
{
    private const int Client = 0;

    public override SiteOutageState Initial => new(HasFailed: false, HasWritten: false);

    public override ImmutableArray<StateInvariant<SiteOutageState>> Promises =>
    [
        new("majority-up", state => !state.HasWritten || outage.HasMajority, _ => outage.WhyMajority),
        new("one-leader", state => !state.HasWritten || outage.Leaders <= 1, _ => outage.WhyLeaders),
    ];

    public override IEnumerable<StateChange> Shown(SiteOutageState state, int lane) => [];

    public override IEnumerable<GuardedCommand<SiteOutageState>> Commands(SiteOutageState state)
    {
        if (!state.HasFailed)
        {
            var name = char.ToLowerInvariant(outage.Description[0]) + outage.Description[1..];
            yield return Can(name, state with { HasFailed = true }, WriteOutage);
        }
        else if (!state.HasWritten)
        {
            yield return Can("the client writes", state with { HasWritten = true }, WriteRequests);
        }
    }

    /// <summary>Builds the trace of the only run, with each invariant that it breaks.</summary>
    public Trace BuildTrace(ClusterSizeModel model)
    {
        var writer = new TraceWriter(Lanes);
        WriteOutage(writer);
        WriteRequests(writer);
        var end = new SiteOutageState(HasFailed: true, HasWritten: true);
        foreach (var promise in Promises.Where(promise => !promise.Holds(end)))
        {
            writer.AddViolation(promise.Breach(end));
        }

        if (!model.LastVoterHelps)
        {
            writer.AddViolation(model.WhyHelps);
        }

        return writer.Build();
    }

    private int GetLane(SiteNode node) => outage.Nodes.IndexOf(node) + 1;

    private void WriteOutage(TraceWriter writer)
    {
        writer.AddEvent(Client, $"{outage.Description}.");
        foreach (var node in outage.Down)
        {
            writer.AddEvent(GetLane(node), TraceEventKind.Crash, $"{node.Name} goes down.");
        }
    }

    private void WriteRequests(TraceWriter writer)
    {
        foreach (var group in outage.Groups)
        {
            foreach (var node in group.Nodes)
            {
                writer.Call(Client, GetLane(node), (
                    $"The client sends a write to {node.Name}.", $"{node.Name} stores it.", $"{node.Name} confirms.",
                    $"The client hears from {node.Name}."), label: "write");
            }

            var outcome = group.AcceptsWrites ? "is saved" : "isn't confirmed";
            writer.AddEvent(Client, $"The write {outcome}, with {outage.FormatVotes(group.Votes)}.");
        }
    }
}

internal sealed record SiteOutageState(bool HasFailed, bool HasWritten) : IDigested
{
    public void AddTo(Fingerprint digest) => digest.Add(HasFailed ? 1 : 0).Add(HasWritten ? 1 : 0);
}
