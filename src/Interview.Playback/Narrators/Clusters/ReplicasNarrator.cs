using Interview.Simulation.Scenarios.Pbs;
using Interview.Simulation.Scenarios.QuorumInversion;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

/// <summary>Narrates reads and writes that each go to a subset of the replicas.</summary>
internal abstract class ReplicasNarrator : ClusterSceneNarrator
{
    protected override string[] Hues => [OldValue.Text, NewValue.Text];

    protected string[] Replicas => CreateNames("S", GetInt("n"));

    protected Slot OldValue => GetSlot("old-value", "old");

    protected Slot NewValue => GetSlot("new-value", "new");

    /// <summary>The replies to a reader's request.</summary>
    protected RunEvent[] GetReplies(string reader) =>
        [.. GetEvents(TraceEventKind.Receive, reader).Where(IsReply)];

    protected static string[] GetSenders(IEnumerable<RunEvent> answers) =>
        GetLanes(answers.Select(runEvent => runEvent.Cause!));

    protected static bool IsFresh(IEnumerable<RunEvent> answers) =>
        answers.Any(answer => answer.Cause!.Data is PbsReply { IsNew: true } or InversionMessage { IsNew: true });

    protected static string[] BuildReadActions(string reader, RunEvent[] answers) =>
        [$"{reader} -> {JoinNames(GetSenders(answers))}: read"];

    /// <summary>Builds the actions in which the replies arrive and the reader takes the latest value.</summary>
    protected string[] BuildReplyActions(string reader, RunEvent[] answers, bool isWrong) =>
    [
        $"outline read quorum: {JoinNames(GetSenders(answers))}",
        .. answers.Select(reply => $"{reply.Cause!.Lane} -> {reader}: {(IsFresh([reply]) ? NewValue : OldValue)}"),
        $"{reader}: sees {(IsFresh(answers) ? NewValue : OldValue)}{MarkWrong(isWrong)}",
    ];

    protected string[] BuildWriteActions(string[] stored, string result) =>
    [
        $"Writer -> {JoinNames(stored)}: {NewValue}",
        $"{JoinNames(stored)}: {NewValue}",
        $"{JoinNames(stored)} -> Writer: ok",
        $"Writer: {result}",
        $"outline has the write: {JoinNames(stored)}",
    ];

    private static bool IsReply(RunEvent arrival) =>
        arrival.Cause!.Data is PbsReply or InversionMessage { Kind: InversionMessageKind.Answer };
}
