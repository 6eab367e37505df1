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
    private readonly int _term = model.Logs.Max(log => log.LastTerm) + 1;

    private readonly ImmutableArray<bool> _isComplete =
        [.. Enumerable.Range(0, model.Servers).Select(model.HasAllCommitted)];

    public override ElectionState Initial { get; } = new([], Sequence.Repeat(model.Servers, -1), 0, Losses: 1);

    public override ImmutableArray<Promise<ElectionState>> Promises =>
    [
        new("one-leader", state => state.Candidates.Count(value => Leads(state, value)) <= 1, _ => "Two servers lead."),
        new(
            "leader-complete",
            state => state.Candidates.All(value => !Leads(state, value) || _isComplete[value]),
            _ => "The leader lacks a committed entry."),
        new(
            "quick-election",
            state => !IsOver(state) || state.Candidates.Any(value => Leads(state, value)),
            _ => "The round ends without a leader."),
    ];

    /// <summary>Two candidates can split an even number of voters; an odd number takes three.</summary>
    private int MaxCandidates => model.IsQuick || model.DelayMs == 0 ? 1 : 2 + (model.Up.Length % 2);

    public override IEnumerable<StateChange> Shown(ElectionState state, int lane) =>
    [
        new("role", RoleOf(state, lane)),
        new("voted for", state.Votes[lane] < 0 ? "none" : RaftElectionModel.Name(state.Votes[lane])),
        new("votes", $"{state.Count(lane)}"),
    ];

    public override IEnumerable<GuardedCommand<ElectionState>> Commands(ElectionState state)
    {
        if (state.Candidates.Any(value => Leads(state, value)))
        {
            return [];
        }

        return
        [
            .. model.Up.Where(server => state.Candidates.IndexOf(server) < 0)
                .Select(server => StartElection(state, server)),
            .. state.Candidates.SelectMany(candidate => model.Up
                .Where(voter => (state.UnderWay & Bit(candidate, voter)) != 0)
                .SelectMany(voter => Request(state, candidate, voter))),
        ];
    }

    private static string Key(int candidate, int voter) => $"{candidate} {voter}";

    private long Bit(int candidate, int voter) => 1L << ((candidate * model.Servers) + voter);

    private bool Leads(ElectionState state, int server) => state.Count(server) >= model.Majority;

    /// <summary>
    /// Determines whether the round has ended. A lone candidate's round with a lost request doesn't count.
    /// </summary>
    private static bool IsOver(ElectionState state) =>
        state.Candidates.Count > 0 && state.UnderWay == 0 && (state.Losses > 0 || state.Candidates.Count > 1);

    private string RoleOf(ElectionState state, int server)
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
        var name = $"{RaftElectionModel.Name(server)} times out and stands in term {_term}";
        if (WhyNot(state, server) is { } reason)
        {
            return Cannot(name, state, reason);
        }

        var others = model.Up.Where(value => value != server).ToArray();
        var next = state with
        {
            Candidates = state.Candidates.Add(server),
            Votes = state.Votes.With(server, server),
            UnderWay = others.Aggregate(state.UnderWay, (bits, voter) => bits | Bit(server, voter)),
        };
        return Can(name, next, writer =>
        {
            writer.AddEvent(server, TraceEventKind.Timer, Sentence(name));
            foreach (var voter in others)
            {
                writer.Send(
                    server,
                    Key(server, voter),
                    $"{RaftElectionModel.Name(server)} asks {RaftElectionModel.Name(voter)} for its vote.");
            }
        });
    }

    private string? WhyNot(ElectionState state, int server) => state.Candidates.Count switch
    {
        _ when state.Votes[server] >= 0 => "It has voted in this term and is waiting for the result.",
        0 => null,
        _ when model.DelayMs == 0 => "The candidate's request arrives immediately.",
        _ when model.IsQuick => "Over 99% of first rounds have a winner, and this run is one of them.",
        var count when count == MaxCandidates => "There are already enough candidates to split the vote.",
        _ when state.Candidates.Any(value => (state.UnderWay & Bit(value, server)) == 0) =>
            "It has heard from a candidate and reset its election timer.",
        _ => null,
    };

    private IEnumerable<GuardedCommand<ElectionState>> Request(ElectionState state, int candidate, int voter)
    {
        var from = RaftElectionModel.Name(candidate);
        var to = RaftElectionModel.Name(voter);
        var rest = state with { UnderWay = state.UnderWay & ~Bit(candidate, voter) };
        var refusal = state.Votes[voter] >= 0
            ? $"it has voted for {RaftElectionModel.Name(state.Votes[voter])}"
            : model.VotesFor(voter, candidate) ? null : "its own log is newer";
        if (refusal is not null)
        {
            yield return Can($"{to} refuses its vote to {from}: {refusal}", rest, writer =>
                writer.Receive(voter, Key(candidate, voter), $"{to} refuses its vote to {from}: {refusal}."));
        }
        else
        {
            var next = rest with { Votes = state.Votes.With(voter, candidate) };
            yield return Can($"{to} votes for {from}", next, writer =>
            {
                writer.Receive(voter, Key(candidate, voter), $"{to} votes for {from}.");
                writer.Exchange(voter, candidate, $"{to} sends its vote.", Leads(next, candidate)
                    ? $"{from} leads term {_term} with {next.Count(candidate)} of {model.Servers} votes."
                    : $"{from} has {next.Count(candidate)} of {model.Majority} votes.");
            });
        }

        var lost = $"the request of {from} to {to} is lost";
        yield return state.Losses == 0
            ? Cannot(lost, state, "This run can lose only one request.")
            : Can(lost, rest with { Losses = 0 }, writer =>
                writer.Drop(voter, Key(candidate, voter), Sentence(lost)));
    }
}
