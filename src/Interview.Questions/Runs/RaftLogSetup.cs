using System.Collections.Immutable;
using Interview.Questions.Reading;
using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Questions.Runs;

/// <summary>Runs one order of steps on the Raft simulator, starting from a question's logs.</summary>
/// <param name="Steps">A line for each column of the picture. Semicolons separate the steps in a line.</param>
public sealed record RaftLogSetup(RaftStart Start, string Steps) : RunSetup
{
    internal const string Model = "raft-log";

    internal static readonly ImmutableArray<string> Keys = ["logs", "leader", "term", "committed", "steps"];

    private const int MaxLines = 4;
    private const int MaxStepsPerLine = 4;
    private const StringSplitOptions NonBlank = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    internal static RaftLogSetup Read(Fields values)
    {
        int? term = values.Has("term") ? values.Integer("term", 1, RaftStart.MaxTerm) : null;
        var committed = values.Has("committed") ? values.Integer("committed", 0, RaftStart.MaxEntries) : 0;
        var start = new RaftStart(values.Text("logs"), values.OptionalText("leader"), term, committed);
        return new RaftLogSetup(start, values.OptionalText("steps") ?? "");
    }

    public override ImmutableArray<RunResult> Run() => [new RunResult(this, [.. ListResults(Play())])];

    public override string GetFingerprint() => $"{Start} {Steps.Trim()}";

    /// <summary>Returns the start, and then a snapshot for each line.</summary>
    public IReadOnlyList<RaftSnapshot> Play()
    {
        var lines = Array.ConvertAll(Steps.Split('\n', NonBlank), line => line.Split(';', NonBlank));
        if (lines.Length > MaxLines || lines.Any(steps => steps.Length > MaxStepsPerLine))
        {
            throw new FormatException($"Give up to {MaxLines} lines, with up to {MaxStepsPerLine} steps each.");
        }

        var servers = Start.CreateServers();
        var driver = new RaftDriver(new RaftOptions(servers.Length) { Begin = servers });
        List<RaftSnapshot> snapshots = [driver.TakeSnapshot("At the start")];
        foreach (var steps in lines)
        {
            foreach (var step in steps)
            {
                RaftSteps.Run(driver, step);
            }

            snapshots.Add(driver.TakeSnapshot(string.Join(". ", steps)));
        }

        return snapshots;
    }

    private static IEnumerable<(string Name, object Value)> ListResults(IReadOnlyList<RaftSnapshot> snapshots)
    {
        var last = snapshots[^1];
        var leaders = last.Servers.Index()
            .Where(server => server.Item.Role == RaftRole.Leader && !last.Down.Contains(server.Index))
            .OrderByDescending(server => server.Item.Term)
            .Select(server => RaftSteps.GetName(server.Index));
        var messages = snapshots.SelectMany(snapshot => snapshot.Deliveries).Select(delivery => delivery.Message);
        yield return ("leader", leaders.FirstOrDefault("no one"));
        yield return ("rejections", (decimal)messages.Count(message => message is AppendReply { IsAccepted: false }));
        foreach (var (index, server) in last.Servers.Index())
        {
            var name = RaftSteps.GetName(index).ToLowerInvariant();
            var deleted = snapshots.Zip(snapshots.Skip(1), (before, after) => before.CountDeleted(index, after));
            var votes = last.Servers.Count(voter => voter.Term == server.Term && voter.VotedFor == index);
            yield return ($"{name}-log", server.Log.ToString());
            yield return ($"{name}-term", (decimal)server.Term);
            yield return ($"{name}-commit", (decimal)server.Commit);
            yield return ($"{name}-deleted", (decimal)deleted.Sum());
            yield return ($"{name}-votes", (decimal)votes);
        }
    }
}
