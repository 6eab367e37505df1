using System.Collections.Immutable;
using Interview.Questions.Reading;
using Interview.Simulation.Sandbox.Runs;
using Interview.Simulation.Sandbox.Systems;

namespace Interview.Questions.Runs;

/// <summary>Runs the sandbox's primary and backup, or its Raft cluster, through a question's faults.</summary>
/// <param name="System">The sandbox's ID for the system.</param>
/// <param name="Rule">The sandbox's ID for the system's variant.</param>
/// <param name="Steps">A line for each moment at which faults happen. Semicolons separate the faults in a line.</param>
public sealed record SandboxSetup(string System, int Servers, string Rule, string Steps) : RunSetup
{
    internal const string Model = "sandbox";

    internal static readonly ImmutableArray<string> Keys = ["system", "servers", "rule", "steps"];

    private const string Backup = "backup";
    private const string Raft = "raft";

    /// <summary>After more lines, the first writes would no longer be in the picture.</summary>
    private const int MaxLines = 2;

    /// <summary>Time for a failover, and a write after it. A backup's client writes three times in it.</summary>
    private const int BackupLineMs = 2700;

    private const int RaftLineMs = 5400;

    /// <summary>A line begins just before a write, so that the one before it has settled.</summary>
    private const int LeadMs = 10;

    private const StringSplitOptions NonBlank = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    private string[] Lines => Steps.Split('\n', NonBlank);

    internal static SandboxSetup Read(Fields values) => new(
        values.OptionalText("system") ?? Backup,
        values.Has("servers") ? values.Integer("servers", 2, SandboxPlan.MaxServers) : 2,
        values.OptionalText("rule") ?? SandboxPlan.Default.Rule,
        values.OptionalText("steps") ?? "");

    public override ImmutableArray<RunResult> Run() => [new RunResult(this, [.. ListResults(Play())])];

    public override string GetFingerprint() => $"{System} {Servers} {Rule} {string.Join('_', CreatePlan().Acts)}";

    public SandboxPlan CreatePlan()
    {
        if (System is not (Backup or Raft))
        {
            throw new FormatException($"The system has to be {Backup} or {Raft}.");
        }

        var system = SystemKind.Find(System)!;
        var rules = system.Rules.Select(rule => rule.Id).ToList();
        if (!rules.Contains(Rule, StringComparer.Ordinal))
        {
            throw new FormatException($"The rule has to be one of these: {string.Join(", ", rules)}.");
        }

        if (Lines.Length is 0 or > MaxLines)
        {
            throw new FormatException($"Give 1 or {MaxLines} lines of steps.");
        }

        var members = Enumerable.Range(0, Servers).Select(RaftSteps.GetName)
            .Concat(Enumerable.Repeat("M", system.MoreMembers))
            .ToList();
        var acts = Lines.SelectMany((line, index) =>
            line.Split(';', NonBlank).SelectMany(step => SandboxSteps.Parse(step, GetStartMs(index), members)));
        if (System == Raft)
        {
            // The steps have to know who leads, so S1 starts the first election.
            acts = acts.Prepend(new SandboxAction(AtMs: 0, SandboxActionKind.TimeOut, Target: 0));
        }

        return SandboxPlan.Default with { System = system, Servers = Servers, Rule = Rule, Acts = [.. acts] };
    }

    /// <summary>Records the run from its first fault to its end, even past a broken invariant.</summary>
    public RunSegment Play()
    {
        var run = new SandboxRun(CreatePlan()) { StopsAtViolation = false };
        var endMs = GetStartMs(Lines.Length);
        var segment = run.Play(GetStartMs(0) - 1, endMs);

        // A server is only recorded at its own events, so its last frame may not show the last write as saved.
        foreach (var frame in run.Play(endMs, endMs).Frames)
        {
            segment.Frames.Add(frame);
        }

        return segment;
    }

    /// <summary>A write's cell shows its number. Raft's no-op has none.</summary>
    private static HashSet<string> ListSavedWrites(IEnumerable<NodeSnapshot> frames) => frames
        .SelectMany(frame => frame.Look.Cells)
        .Where(cell => cell.Full && cell.Text.All(char.IsAsciiDigit))
        .Select(cell => cell.Text)
        .ToHashSet(StringComparer.Ordinal);

    /// <summary>A frame shows only the newest cells of a log, so earlier frames supply the rest.</summary>
    private static List<string> ListLog(RunSegment segment, int server)
    {
        var log = new List<string>();
        foreach (var look in segment.Frames.Where(frame => frame.Node == server).Select(frame => frame.Look))
        {
            var hidden = Enumerable.Range(0, look.Skipped).Select(index => log.ElementAtOrDefault(index) ?? "");
            log = [.. hidden, .. look.Cells.Select(cell => cell.Text)];
        }

        return log;
    }

    private int GetStartMs(int line) => ((line + 1) * (System == Raft ? RaftLineMs : BackupLineMs)) - LeadMs;

    private IEnumerable<(string Name, object Value)> ListResults(RunSegment segment)
    {
        var servers = Enumerable.Range(0, Servers)
            .Select(server => segment.Frames.Last(frame => frame.Node == server))
            .ToList();
        var leaders = servers.Where(server => server.Up && server.Look.Leads).ToList();
        var leader = leaders.MaxBy(server => server.Look.Hue);
        var saved = ListSavedWrites(segment.Frames);
        var savedEarlier = ListSavedWrites(segment.Frames.Where(frame => frame.At == segment.From));
        var kept = leader is null ? [.. saved] : ListLog(segment, leader.Node);
        yield return (RunResult.Holds, segment.Broken is null);
        yield return ("leader", leader is null ? "no one" : segment.Names[leader.Node]);
        yield return ("leaders", (decimal)leaders.Count);
        yield return ("saved", (decimal)(saved.Count - savedEarlier.Count));
        yield return ("lost", (decimal)saved.Except(kept, StringComparer.Ordinal).Count());
        foreach (var server in servers)
        {
            var name = segment.Names[server.Node].ToLowerInvariant();
            yield return ($"{name}-entries", (decimal)(server.Look.Skipped + server.Look.Cells.Count));
        }
    }
}
