using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

/// <summary>Narrates reads and writes that each go to a subset of the replicas.</summary>
internal abstract class ReplicasNarrator : ClusterSceneNarrator
{
    protected override string[] Hues => ["old", "new"];

    protected string[] Replicas => CreateNames("S", GetInt("n"));

    /// <summary>The replies to a reader's request.</summary>
    protected RunEvent[] GetReplies(string reader) =>
    [
        .. GetEvents(TraceEventKind.Receive, reader)
            .Where(
                runEvent => Replicas.Contains(runEvent.Cause!.Lane, StringComparer.Ordinal)
                    && !runEvent.Mentions("acknowledg")),
    ];

    protected static string[] GetSenders(IEnumerable<RunEvent> answers) =>
        GetLanes(answers.Select(runEvent => runEvent.Cause!));

    protected static bool IsFresh(IEnumerable<RunEvent> answers) =>
        answers.Any(runEvent => runEvent.Mentions("the new"));

    protected static string[] BuildReadActions(string reader, RunEvent[] answers) =>
        [$"{reader} -> {JoinNames(GetSenders(answers))}: read"];

    /// <summary>Builds the actions in which the replies arrive and the reader takes the latest value.</summary>
    protected static string[] BuildReplyActions(string reader, RunEvent[] answers, bool isWrong) =>
    [
        $"outline read quorum: {JoinNames(GetSenders(answers))}",
        .. answers.Select(runEvent => $"{runEvent.Cause!.Lane} -> {reader}: {(IsFresh([runEvent]) ? "new" : "old")}"),
        $"{reader}: sees {(IsFresh(answers) ? "new" : "old")}{MarkWrong(isWrong)}",
    ];

    protected static string[] BuildWriteActions(string[] stored, string result) =>
    [
        $"Writer -> {JoinNames(stored)}: new",
        $"{JoinNames(stored)}: new",
        $"{JoinNames(stored)} -> Writer: ok",
        $"Writer: {result}",
        $"outline has the write: {JoinNames(stored)}",
    ];
}
