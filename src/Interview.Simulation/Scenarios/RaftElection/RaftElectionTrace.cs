using System.Globalization;
using Interview.Simulation.Sandbox.Runs;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>Builds the trace of an election's first round.</summary>
internal sealed class RaftElectionTrace
{
    /// <summary>Above this many requests, the trace omits those between candidates and says so.</summary>
    private const int MaxRequests = 30;

    // At the same instant, timeouts come before answers.
    private const int TimeoutOrder = 0;
    private const int AnswerOrder = 1;

    private readonly RaftElectionModel _model;
    private readonly RaftElectionRound _round;
    private readonly TraceBuilder _trace;
    private readonly int _term;

    private RaftElectionTrace(RaftElectionModel model, RaftElectionRound round)
    {
        _model = model;
        _round = round;
        _term = model.Logs.Max(log => log.LastTerm) + 1;
        _trace = new TraceBuilder(
            [.. model.Logs.Select((log, i) => new Lane(RaftElectionModel.Name(i), $"server, log {log}"))]);
    }

    /// <summary>Builds the trace, and notes any violation in the other views, whose events it doesn't list.</summary>
    public static Trace Build(
        RaftElectionModel model, ulong seed, SandboxViolation? clusterViolation, RaftVoting voting)
    {
        var run = new RaftElectionTrace(model, RaftElectionRound.Find(model, seed));
        run.LoseLeader();
        run.RunElection();
        run.CountVotes();
        if (clusterViolation is not null)
        {
            run._trace.Add(0, TraceEventKind.Violation, $"The running cluster breaks. {clusterViolation.Happens}");
        }

        if (!voting.IsSafe)
        {
            run._trace.Add(0, TraceEventKind.Violation, $"The voting rules fail. {voting.Outcome}");
        }

        return run._trace.Build();
    }

    private void LoseLeader()
    {
        _trace.AtMicroseconds = 0;
        if (_model.FirstUp == 1)
        {
            _trace.Add(0, TraceEventKind.Crash, "S1, the leader, crashes.");
        }
        else
        {
            _trace.Add(0, TraceEventKind.Local, "S1 no longer leads and waits like the others.");
        }
    }

    /// <summary>Adds timeouts and votes in time order. Requests and responses take one delay each.</summary>
    private void RunElection()
    {
        var requests = new Dictionary<(int From, int To), int>();
        var events = new List<(long At, int Order, Action AddToTrace)>();
        var delay = _model.DelayMs * 1000L;
        foreach (var (candidate, at) in _round.Candidates)
        {
            events.Add((at, TimeoutOrder, () => Send(candidate, at, requests)));
            var arrivesAt = at + delay;
            foreach (var voter in GetShownVoters(candidate))
            {
                events.Add((
                    arrivesAt, AnswerOrder, () => Answer(candidate, voter, arrivesAt, requests[(candidate, voter)])));
            }
        }

        foreach (var (_, _, addToTrace) in events.OrderBy(item => item.At).ThenBy(item => item.Order))
        {
            addToTrace();
        }
    }

    private bool ShowsAll => _round.Candidates.Length * (_model.Up.Length - 1) <= MaxRequests;

    /// <summary>Returns the voters shown for a candidate: all live peers, unless the trace is abridged.</summary>
    private IEnumerable<int> GetShownVoters(int candidate)
    {
        var peers = _model.Up.Where(voter => voter != candidate);
        if (ShowsAll || candidate == _round.Candidates[0].Server)
        {
            return peers;
        }

        return peers.Except(_round.Candidates.Select(item => item.Server));
    }

    private void Send(int candidate, long at, Dictionary<(int From, int To), int> requests)
    {
        _trace.AtMicroseconds = at;
        var name = RaftElectionModel.Name(candidate);
        var when = (at / 1000.0).ToString("0.#", CultureInfo.InvariantCulture);
        _trace.Add(
            candidate,
            TraceEventKind.Timer,
            $"{name} hasn't heard from a leader for {when} ms, starts an election for term {_term} and votes for "
            + "itself.",
            new StateChange("term", $"{_term}"),
            new StateChange("vote", name));
        foreach (var voter in GetShownVoters(candidate))
        {
            requests[(candidate, voter)] = _trace.Add(
                candidate, TraceEventKind.Send, $"{name} asks {RaftElectionModel.Name(voter)} for its vote.");
        }
    }

    private void Answer(int candidate, int voter, long at, int request)
    {
        _trace.AtMicroseconds = at;
        var candidateName = RaftElectionModel.Name(candidate);
        var voterName = RaftElectionModel.Name(voter);
        if (_round.Votes[voter] == candidate)
        {
            _trace.Receive(
                voter,
                request,
                $"{voterName} votes for {candidateName}.",
                new StateChange("term", $"{_term}"),
                new StateChange("vote", candidateName));
        }
        else
        {
            var why = _model.VotesFor(voter, candidate)
                ? $"it has voted for {RaftElectionModel.Name(_round.Votes[voter])} in this term"
                : $"its log {_model.Logs[voter]} is more up to date than {_model.Logs[candidate]}";
            _trace.Receive(voter, request, $"{voterName} refuses {candidateName}: {why}.");
        }
    }

    private void CountVotes()
    {
        var winner = _round.Winner(_model);
        var roundTripMicroseconds = 2 * _model.DelayMs * 1000L;
        _trace.AtMicroseconds = _round.Candidates[^1].At + roundTripMicroseconds;
        if (!ShowsAll)
        {
            _trace.Add(
                _round.Candidates[0].Server,
                TraceEventKind.Local,
                "The other candidates ask each other, too, and get no vote: each has voted for itself.");
        }

        if (winner >= 0)
        {
            var votes = _round.Votes.Count(vote => vote == winner);
            _trace.Add(
                winner,
                TraceEventKind.Local,
                $"{RaftElectionModel.Name(winner)} leads term {_term} with {votes} of {_model.Servers} votes.",
                new StateChange("role", "leader"));
            return;
        }

        var kind = _model.IsQuick ? TraceEventKind.Local : TraceEventKind.Violation;
        var counts = _round.Candidates
            .Select(item => item.Server)
            .Select(server => $"{RaftElectionModel.Name(server)} has {_round.Votes.Count(vote => vote == server)}");
        _trace.Add(
            _round.Candidates[0].Server,
            kind,
            $"No server leads term {_term}: {string.Join(", ", counts)}, and {_model.Majority} votes are needed. "
            + "All wait again.");
    }
}
