using Interview.Playback.Drawing;
using Interview.Playback.Narrators.Logs;
using Interview.Simulation.Scenarios.RaftElection;

namespace Interview.Playback.Narrators.Elections;

/// <summary>Shows each vote of one election, under the voting rules in the settings.</summary>
internal sealed class RaftVotingNarrator : SnapshotsNarrator
{
    private static readonly string[] Servers = CreateNames("S", RaftVoting.Servers);

    public override bool ShowsEvents => false;

    protected override string Invariant => RaftElectionScenario.VotingIsSafe;

    protected override string Stage => JoinRow(Servers);

    protected override string[] Hues => ["1", "2", "3"];

    private RaftVoting Voting => field ??= new(Settings);

    private RaftCampaign Deciding => Voting.Winners.Count > 0 ? Voting.Winners[^1] : Voting.Campaigns[^1];

    public static bool IsAboutVoting(string name) =>
        name == RaftElectionScenario.VotingIsSafe || name == RaftElectionFacts.Winners.Name;

    public override bool IsRelevant(string name) => IsAboutVoting(name);

    public override ScenarioResult Summarize() => new(
        Judge(),
        Voting.Outcome,
        $"{Servers[Deciding.Candidate]} has {Deciding.Votes} of 5 votes, and [win-with|needs {Deciding.Needed}]",
        CreateFigure("Leaders", RaftElectionFacts.Winners.Name),
        new KeyFigure("Committed entries lost", Voting.LosesEntry ? "1" : "0"))
    {
        MainControls =
        [
            RaftElectionScenario.VoteStorage, RaftElectionScenario.LogCheck, RaftElectionScenario.WinWith,
            RaftElectionScenario.Election,
        ],
    };

    protected override IEnumerable<Snapshot> BuildSnapshots() => Voting.HasRivals ? ShowRivals() : ShowSuccessors();

    private DesignOutcome Judge()
    {
        if (!InvariantHolds)
        {
            return DesignOutcome.Breaks;
        }

        if (Voting.Winners.Count == 0)
        {
            return DesignOutcome.Unavailable;
        }

        return Voting.HasSafeRules ? DesignOutcome.Holds : DesignOutcome.Lucky;
    }

    private IEnumerable<Snapshot> ShowRivals()
    {
        var first = Voting.Campaigns[0];
        var second = Voting.Campaigns[1];
        yield return ShowCampaign(first, $"S1 runs for term {first.Term}, and reaches S2 and S3");
        if (Voting.HasRestart)
        {
            var server = Servers[RaftVoting.RestartedServer];
            var memory = Voting.PersistsVote ? "still has its vote" : "has forgotten its vote";
            yield return CreateSnapshot(
                null,
                $"{server} restarts",
                $"{server} restarts, and {memory}.",
                "Only what's on disk survives a restart.",
                $"{server}: {memory}");
        }

        var voters = Prose.FormatList(second.Asked.Select(server => Servers[server]));
        var caption = $"S5 runs for term {second.Term}, and {(Voting.HasRestart ? "" : "only ")}reaches {voters}";
        yield return CreateSnapshot(
            null,
            caption,
            $"{caption}.",
            Voting.Outcome,
            [.. ListVotes(second), InvariantHolds ? "" : $"S1: also leads term {first.Term}!"]);
    }

    private IEnumerable<Snapshot> ShowSuccessors()
    {
        yield return CreateSnapshot(
            null,
            "S1 commits an entry (numbers are terms)",
            "S1 commits an entry that S2 and S3 have, too.",
            "Each cell shows its entry's term, and an outline means that it's committed.",
            Servers.Select((_, server) => FormatLog(server, server == 0 ? "leader" : "")));
        var first = Voting.Campaigns[0];
        yield return ShowCampaign(first, $"S1 crashes, and S5 runs for term {first.Term}", "S1 down");
        if (Voting.LosesEntry)
        {
            yield return ShowLoss();
        }
        else
        {
            var second = Voting.Campaigns[1];
            var caption = $"S2 runs for term {second.Term}";
            yield return CreateSnapshot(null, caption, $"{caption}.", Voting.Outcome, ListVotes(second));
        }
    }

    private Snapshot ShowLoss()
    {
        var lost = $"_{Voting.Logs[0].TermAt(RaftVoting.CommitIndex)}!";
        return CreateSnapshot(
            null,
            "S5's log replaces the others",
            "S5's log replaces the others, and the committed entry is gone.",
            "A leader never fetches entries, so it has to have them when it's elected.",
            "S5 -> S2, S3, S4: its log",
            FormatCells("S2, S3", ListEntries(Deciding.Candidate).Append(lost), "was committed!"),
            FormatCells("S4, S5", ListEntries(Deciding.Candidate)));
    }

    private Snapshot ShowCampaign(RaftCampaign campaign, string caption, string action = "") => CreateSnapshot(
        null,
        caption,
        $"{caption}.",
        $"It gets {campaign.Votes} of the 5 votes, and needs {campaign.Needed}.",
        [action, .. ListVotes(campaign)]);

    private IEnumerable<string> ListVotes(RaftCampaign campaign)
    {
        var candidate = Servers[campaign.Candidate];
        yield return $"{candidate} -> {JoinNames(campaign.Asked.Select(server => Servers[server]))}: vote?";
        foreach (var voter in campaign.Asked)
        {
            yield return FormatLog(voter, campaign.Granted.Contains(voter) ? $"votes for {candidate}" : "refuses");
        }

        var isRival = campaign.Wins && Voting.Winners[0] != campaign;
        var result = campaign.Wins
            ? $"leads with {campaign.Votes} votes{MarkWrong(isRival)}"
            : $"has {campaign.Votes}, needs {campaign.Needed}";
        yield return FormatLog(campaign.Candidate, result);
    }

    /// <summary>Rivals have equal logs, which would only distract.</summary>
    private string FormatLog(int server, string note) => Voting.HasRivals
        ? $"{Servers[server]}: {note}"
        : FormatCells(Servers[server], ListEntries(server), note);

    private IEnumerable<string> ListEntries(int server)
    {
        var committed = Voting.Logs[0].Entries;
        return Voting.Logs[server].Entries.Select((entry, index) =>
            index < committed.Count && committed[index].Term == entry.Term ? $"{entry.Term}*" : $"{entry.Term}");
    }
}
