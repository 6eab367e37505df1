using System.Collections.Immutable;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>The <c>raft-election</c> state machine: one round of voting, request by request.</summary>
/// <param name="model">The logs, and how close timeouts come to the message delay.</param>
/// <remarks>
/// The model is untimed. If fewer than 1% of first rounds have no winner, it covers only the typical case: the first
/// request beats every other timeout, so there is one candidate. Otherwise, enough servers to split the vote may become
/// candidates before a request reaches them. Votes arrive instantly, and one request may be lost.
/// </remarks>
internal sealed class ElectionSystem(RaftElectionModel model) : GuardedSystem<ElectionState>(
    [.. model.Logs.Select((log, i) => new Lane(RaftElectionModel.Name(i), $"server, log {log}"))])
{
    private const int NoVote = -1;

    private readonly int _term = model.Logs.Max(log => log.LastTerm) + 1;

    private readonly ImmutableArray<bool> _hasAllCommitted =
        [.. Enumerable.Range(0, model.Servers).Select(model.HasAllCommitted)];

    public override ElectionState Initial { get; } =
        new(Candidates: [], Votes: Sequence.Repeat(model.Servers, NoVote), UnderWay: 0, Losses: 1);

    public override ImmutableArray<StateInvariant<ElectionState>> Promises =>
    [
        new(
            "one-leader",
            state => state.Candidates.Count(candidate => Leads(state, candidate)) <= 1,
            _ => "Two servers lead."),
        new(
            "leader-complete",
            state => state.Candidates.All(candidate => !Leads(state, candidate) || _hasAllCommitted[candidate]),
            _ => "The leader lacks a committed entry."),
        new(
            "quick-election",
            state => !IsOver(state) || HasLeader(state),
            _ => "The round ends without a leader."),
    ];

    /// <summary>Two candidates can split an even number of voters; an odd number takes three.</summary>
    private int CandidatesToSplitVote => model.Up.Length % 2 == 0 ? 2 : 3;

    public override IEnumerable<StateChange> Shown(ElectionState state, int lane) =>
    [
        new("role", GetRole(state, lane)),
        new("voted for", state.Votes[lane] == NoVote ? "none" : RaftElectionModel.Name(state.Votes[lane])),
        new("votes", $"{state.Count(lane)}"),
    ];

    public override IEnumerable<GuardedCommand<ElectionState>> Commands(ElectionState state)
    {
        if (HasLeader(state))
        {
            return [];
        }

        var followers = model.Up.Where(server => state.Candidates.IndexOf(server) < 0);
        return
        [
            .. followers.Select(server => StartElection(state, server)),
            .. state.Candidates.SelectMany(candidate => GetRequestCommands(state, candidate)),
        ];
    }

    private static string Key(int candidate, int voter) => $"{candidate} {voter}";

    private long Bit(int candidate, int voter) => 1L << ((candidate * model.Servers) + voter);

    private bool IsInFlight(ElectionState state, int candidate, int voter) =>
        (state.UnderWay & Bit(candidate, voter)) != 0;

    private bool Leads(ElectionState state, int server) => state.Count(server) >= model.Majority;

    private bool HasLeader(ElectionState state) => state.Candidates.Any(candidate => Leads(state, candidate));

    /// <summary>
    /// Determines whether the round has ended. A lone candidate's round with a lost request doesn't count.
    /// </summary>
    private static bool IsOver(ElectionState state)
    {
        var hasLoneCandidateLostRequest = state.Candidates.Count == 1 && state.Losses == 0;
        return state.Candidates.Count > 0 && state.UnderWay == 0 && !hasLoneCandidateLostRequest;
    }

    private string GetRole(ElectionState state, int server)
    {
        if (server < model.FirstUp)
        {
            return "down";
        }

        if (Leads(state, server))
        {
            return "leader";
        }

        if (state.Candidates.IndexOf(server) >= 0)
        {
            return "candidate";
        }

        return "follower";
    }

    private GuardedCommand<ElectionState> StartElection(ElectionState state, int server)
    {
        var name = $"{RaftElectionModel.Name(server)} times out and starts an election for term {_term}";
        if (WhyNotStartElection(state, server) is { } reason)
        {
            return Cannot(name, state, reason, server);
        }

        var others = model.Up.Where(voter => voter != server).ToArray();
        var underWay = state.UnderWay;
        foreach (var voter in others)
        {
            underWay |= Bit(server, voter);
        }

        var next = state with
        {
            Candidates = state.Candidates.Add(server),
            Votes = state.Votes.With(server, server),
            UnderWay = underWay,
        };
        return Can(name, next, writer =>
        {
            writer.AddEvent(server, TraceEventKind.Timer, Sentence(name));
            foreach (var voter in others)
            {
                var sentence = new BroadcastSentence(
                    $"{RaftElectionModel.Name(server)} asks", " for its vote.", " for their votes.");
                writer.Send(server, voter, Key(server, voter), sentence);
                writer.SetMessageLabel("vote");
            }
        });
    }

    private string? WhyNotStartElection(ElectionState state, int server)
    {
        if (state.Votes[server] != NoVote)
        {
            return "It has voted in this term and is waiting for the result.";
        }

        if (state.Candidates.Count == 0)
        {
            return null;
        }

        if (model.DelayMs == 0)
        {
            return "The candidate's request arrives immediately.";
        }

        if (model.IsQuick)
        {
            return "Over 99% of first rounds have a winner, and this run is one of them.";
        }

        if (state.Candidates.Count == CandidatesToSplitVote)
        {
            return "There are already enough candidates to split the vote.";
        }

        if (state.Candidates.Any(candidate => !IsInFlight(state, candidate, server)))
        {
            return "It has heard from a candidate and reset its election timer.";
        }

        return null;
    }

    private string? WhyNotVote(ElectionState state, int candidate, int voter)
    {
        if (state.Votes[voter] != NoVote)
        {
            return $"it has voted for {RaftElectionModel.Name(state.Votes[voter])}";
        }

        return model.VotesFor(voter, candidate) ? null : "its own log is newer";
    }

    private IEnumerable<GuardedCommand<ElectionState>> GetRequestCommands(ElectionState state, int candidate) =>
        model.Up
            .Where(voter => IsInFlight(state, candidate, voter))
            .SelectMany(voter => Request(state, candidate, voter));

    private IEnumerable<GuardedCommand<ElectionState>> Request(ElectionState state, int candidate, int voter)
    {
        var from = RaftElectionModel.Name(candidate);
        var to = RaftElectionModel.Name(voter);
        var withoutRequest = state with { UnderWay = state.UnderWay & ~Bit(candidate, voter) };
        var refusal = WhyNotVote(state, candidate, voter);
        if (refusal is not null)
        {
            yield return Can($"{to} turns down {from}: {refusal}", withoutRequest, writer =>
                writer.Receive(voter, Key(candidate, voter), $"{to} turns down {from}: {refusal}."));
        }
        else
        {
            var next = withoutRequest with { Votes = state.Votes.With(voter, candidate) };
            yield return Can($"{to} votes for {from}", next, writer =>
            {
                var tally = Leads(next, candidate)
                    ? $"{from} leads term {_term} with {next.Count(candidate)} of {model.Servers} votes."
                    : $"{from} has {next.Count(candidate)} of {model.Majority} votes.";
                writer.Receive(voter, Key(candidate, voter), $"{to} votes for {from}.");
                writer.Exchange(voter, candidate, $"{to} sends its vote.", tally, label: "vote");
            });
        }

        var lost = $"the request from {from} to {to} is lost";
        if (state.Losses == 0)
        {
            yield return Cannot(lost, state, "This run can lose only one request.", candidate, TraceEventKind.Drop);
            yield break;
        }

        yield return Can(lost, withoutRequest with { Losses = 0 }, writer =>
            writer.Drop(voter, Key(candidate, voter), Sentence(lost)));
    }
}
