using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class RaftFigure8Narrator : LogsNarrator
{
    private static readonly string[] Servers = CreateNames("S", 5);

    protected override string Stage => "S1 (leader) | S2 | S3 | S4 | S5";

    protected override string[] Hues => ["term 1", "term 2", "term 3", "term 4"];

    private bool CountsAnyTerm => HasSetting("rule", "any-term");

    public override ScenarioResult Summarize()
    {
        var wins = GetFact("can-win") > 0;
        var isSavedByRule = !CountsAnyTerm && wins && GetFact("copies") > 2;
        var sentenceIfHolds = (CountsAnyTerm, wins) switch
        {
            (true, true) => "Raft's commit rule is off, but S1 crashes before it can commit too early.",
            (true, false) => "Raft's commit rule is off, but a newer entry happens to protect the old one.",
            (false, true) => "S5 overwrites the old entry, but it wasn't committed, so no promise is broken.",
            _ => "S5 loses the election, so the committed entry survives.",
        };
        return new(
            JudgeDesign(!CountsAnyTerm),
            InvariantHolds
                ? sentenceIfHolds
                : "With Raft's commit rule off, S5 overwrites an entry that S1 committed.",
            (wins, isSavedByRule) switch
            {
                (_, true) => "Raft's rule: a leader only counts the copies of entries from [rule|its own term]",
                (true, _) => "Voters compare terms, not copies: S5's term 3 beats term 2",
                _ => "S5's last term 3 < [reach|term 4] on a majority",
            },
            new("Old entry's copies", $"{GetFact("copies")} of 5"),
            CreateFigure("S1 committed it", "old-committed"),
            new("Votes for S5", $"{GetFact("votes")} of 5"))
        {
            Hint = isSavedByRule
                ? "Switch to “Any term”, and S1 commits the entry that S5 erases."
                : "Outlined: committed by S1. The entry of term 1, which all share, is left out.",
            SuggestedSetting = isSavedByRule ? "rule" : null,
        };
    }

    /// <summary>The logs just before S1 crashes. They don't show what it has committed.</summary>
    public override StageScene DrawStart()
    {
        var crash = GetEvents(TraceEventKind.Crash, "S1")[0];
        var logs = Servers.Select(server => FormatCells(server, ListEntries(crash, server)));
        return new LogsScene(new Situation("", "", Rows, [CreateStep(crash, "", "", [.. logs, "S5 down"])]));
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var crash = GetEvents(TraceEventKind.Crash, "S1")[0];
        yield return CreateStep(
            Events[5],
            "S1 leads term 4. Its old entry, from term 2, is on two of five servers.",
            "Each cell is a log entry. S5 led term 3, and its entry is on no other server.",
            Servers.Select(server => FormatLog(Events[5], server)));
        yield return NarrateCount(crash);
        yield return NarrateElection(crash);
        if (GetFact("can-win") > 0)
        {
            yield return NarrateRepair();
        }
    }

    private Moment NarrateCount(RunEvent crash)
    {
        var copies = GetFact("copies");
        var isCommitted = GetFact("old-committed") > 0;
        var why = (CountsAnyTerm, isCommitted) switch
        {
            (true, _) => "Here, S1 commits any entry that's on a majority.",
            (_, true) => "Its own entry from term 4 is on a majority, and that commits everything before it.",
            _ => "Raft's rule: a leader only counts the copies of entries from its own term.",
        };
        return CreateStep(
            Events[crash.Number - 1],
            $"S5 goes down. The old entry is on {copies} of the 5 servers, "
                + $"and S1 {(isCommitted ? "commits" : "doesn't commit")} it.",
            why,
            [
                "S5 down", copies > 2 ? "S1 -> S3: term 2" : "",
                .. Servers[1..4].Select(server => FormatLog(crash, server)),
                FormatLog(crash, "S1", $"term 2 on {copies} of 5: {(isCommitted ? "committed" : "not committed")}"),
            ]);
    }

    private Moment NarrateRepair()
    {
        var losers = HasSetting("returns") ? Servers[..(int)GetFact("copies")] : ["S2"];
        var note = InvariantHolds ? "replaces term 2" : "was committed!";
        return CreateStep(
            null,
            $"S5 replaces the old entry on {Prose.FormatList(losers)} with its own.",
            InvariantHolds
                ? "No leader had called it committed, so no client was told it was saved."
                : "S1 had called it committed, so a client may have been told it was saved.",
            [
                HasSetting("returns") ? "S1 up" : "",
                HasSetting("returns") ? "S1 (follower)" : "",
                $"S5 -> {JoinNames(losers)}: term 3",
                .. losers.Select(server => FormatLog(Events[^1], server, note)),
            ]);
    }

    private Moment NarrateElection(RunEvent crash)
    {
        // The last voter is S5 itself.
        var voters = Run.Find("voters")!.Value.Text.Split(' ')[..^1];
        var wins = GetFact("can-win") > 0;
        var votes = $"{GetFact("votes")} of 5 votes";
        return CreateStep(
            GetEvents(TraceEventKind.Timer, "S5")[0],
            $"S1 crashes. S5 comes back, and gets {votes}.",
            "Voters only compare the last entry of a log, and S5's is from term 3. Copies don't count.",
            [
                "S1 down", "S5 up", $"{JoinNames(voters)} -> S5: yes",
                .. Servers[1..4].Select(
                    server => FormatLog(crash, server, voters.Contains(server) ? "votes for S5" : "refuses S5")),
                wins ? "S5 (leader)" : "", FormatLog(crash, "S5", $"{(wins ? "wins" : "loses")} with {votes}"),
            ]);
    }

    /// <summary>A server's log, with an outline around each entry that S1 has declared committed.</summary>
    private string FormatLog(RunEvent last, string server, string note = "")
    {
        var commitIndex = ParseCount(FindValueAt(last, "S1", "commit")!);

        // The commit index also counts the first entry, which isn't listed.
        var committed = ListEntries(last, "S1").Take(commitIndex - 1).ToList();
        var entries = ListEntries(last, server);
        if (entries.Count == 0 && note.Length == 0)
        {
            note = "is behind";
        }

        return FormatCells(server, entries.Select(entry => committed.Contains(entry) ? $"{entry}*" : entry), note);
    }

    /// <summary>Every log starts with the same entry, which plays no part.</summary>
    private List<string> ListEntries(RunEvent last, string server) =>
        [.. FindValueAt(last, server, "log")!.Split(' ').Skip(1).Select(term => $"term {term}")];
}
