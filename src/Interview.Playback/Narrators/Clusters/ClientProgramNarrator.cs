using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

/// <summary>
/// Narrates clients that each run a small program against one store, with one moment per store operation.
/// </summary>
internal abstract class ClientProgramNarrator : ClusterSceneNarrator
{
    /// <summary>The lanes of the clients, such as A and B.</summary>
    protected string[] Clients => [.. Run.Trace.Lanes.Select(lane => lane.Id).Where(lane => lane != "store")];

    /// <summary>What a client is called on the stage, before its letter.</summary>
    protected abstract string Role { get; }

    protected string ClientRow => JoinRow(Clients.Select(GetNode));

    protected abstract Moment Opening { get; }

    /// <summary>The takeaway, which is appended to the last moment's explanation.</summary>
    protected abstract string Conclusion { get; }

    protected override IEnumerable<Moment> BuildMoments()
    {
        List<Moment> moments = [Opening];
        foreach (var runEvent in Events.Where(IsNarrated))
        {
            var who = runEvent.Lane == "store" ? runEvent.Text.Split(' ')[0] : runEvent.Lane;
            moments.AddRange(
                runEvent.Mentions("has to wait for")
                    ? [NarrateWait(runEvent, who, runEvent.Text.Split(' ')[^1].TrimEnd('.'))]
                    : NarrateEvent(runEvent, who, GetNode(who)));
        }

        moments[^1] = moments[^1] with { Why = $"{moments[^1].Why} {Conclusion}" };
        return moments;
    }

    /// <summary>Creates the moments that describe a client's action in an event.</summary>
    /// <param name="who">The client's lane, which is its name in sentences.</param>
    /// <param name="node">Its name on the stage.</param>
    protected abstract IEnumerable<Moment> NarrateEvent(RunEvent runEvent, string who, string node);

    protected virtual Moment NarrateWait(RunEvent runEvent, string who, string holder) =>
        CreateStep(
            runEvent,
            $"{who} has to wait for {holder}.",
            $"{holder} holds the lock until its transaction ends.",
            $"{GetNode(who)}: waits for {holder}");

    protected string GetNode(string who) => $"{Role} {who}".Trim();

    /// <summary>Says in how many interleavings something happens.</summary>
    protected string DescribeOrderings(string fact) =>
        $"{Prose.FormatNumber(GetFact(fact))} of {Prose.FormatNumber(GetFact("schedules"))} interleavings";

    protected virtual bool IsNarrated(RunEvent runEvent) =>
        runEvent.Lane == "store"
        && runEvent.Kind != TraceEventKind.Violation
        && !runEvent.Mentions("The store answers");
}
