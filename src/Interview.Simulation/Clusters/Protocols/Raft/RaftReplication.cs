namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Raft log replication and commitment.</summary>
internal sealed class RaftReplication(RaftOptions options)
{
    public static void SetElectionTimer(RaftOptions options, bool hearsLeader, Effects<RaftMessage> effects) =>
        effects.SetTimer(
            RaftNode.ElectionTimer,
            options.ShortestTimeout,
            hearsLeader ? options.ShortestTimeout : options.LongestTimeout);

    /// <summary>Makes a newly elected server the leader.</summary>
    public RaftServer BecomeLeader(int self, RaftServer server, long at, Effects<RaftMessage> effects)
    {
        effects.CancelTimer(RaftNode.ElectionTimer);
        effects.Note($"S{self + 1} leads term {server.Term}.");
        effects.NameNote("becomes leader");
        var leader = server.Elected(self, options.Servers);
        if (options.NoOpAtStart)
        {
            leader = Append(self, leader, RaftCommand.NoOp, effects);
        }

        return Heartbeat(self, leader, at, effects);
    }

    /// <summary>Sends each follower its missing entries or a heartbeat, and resets the heartbeat timer.</summary>
    public RaftServer Heartbeat(int self, RaftServer server, long at, Effects<RaftMessage> effects)
    {
        if (server.Leadership is null)
        {
            return server;
        }

        effects.SetTimer(RaftNode.HeartbeatTimer, options.Heartbeat, options.Heartbeat);
        Replicate(self, server, at, effects);
        return server;
    }

    /// <summary>Sends each follower its missing entries, without changing the leader's state.</summary>
    public void Replicate(int self, RaftServer leader, long at, Effects<RaftMessage> effects)
    {
        AppendRequest? request = null;
        for (var other = 0; other < options.Servers; other++)
        {
            if (other == self)
            {
                continue;
            }

            // Most followers are at the same index, so they share one message.
            var previous = leader.Leadership!.Progress[other].Next - 1;
            if (request?.PreviousIndex != previous)
            {
                request = Request(leader, previous, at);
            }

            effects.Send(other, request);
        }
    }

    /// <summary>Adds an entry to a leader's log.</summary>
    public RaftServer Append(int self, RaftServer leader, in RaftCommand command, Effects<RaftMessage> effects)
    {
        var log = leader.Log.Append(new RaftEntry(leader.Term, command));
        return AdvanceCommit(self, leader with { Log = log }, effects);
    }

    /// <summary>Handles an AppendEntries request.</summary>
    public RaftServer OnAppendRequest(RaftStep step, RaftServer server, AppendRequest request)
    {
        if (request.Term < server.Term)
        {
            step.Effects.Send(
                step.From, new AppendReply(server.Term, IsAccepted: false, Index: 0, Round: 0, SentAt: 0));
            return server;
        }

        if (request.Term > server.Term || server.Role is RaftRole.Candidate or RaftRole.Trial)
        {
            server = StepDown(server, request.Term, step.Effects);
        }

        if (server.Leader != step.From || server.HearsLeader != options.SticksToLeader)
        {
            server = server with { Leader = step.From, HearsLeader = options.SticksToLeader };
        }

        SetElectionTimer(options, server.HearsLeader, step.Effects);
        var log = server.Log.TakeOver(request.PreviousIndex, request.PreviousTerm, request.Entries);
        var replyIndex = log is null
            ? Math.Min(request.PreviousIndex - 1, server.Log.LastIndex)
            : request.PreviousIndex + request.Entries.Count;
        step.Effects.Send(
            step.From, new AppendReply(server.Term, log is not null, replyIndex, request.Round, request.SentAt));
        if (log is null)
        {
            return server;
        }

        if (!ReferenceEquals(log, server.Log))
        {
            server = server with { Log = log };
        }

        return Apply(server, Math.Min(request.Commit, replyIndex));
    }

    /// <summary>Handles an AppendEntries reply.</summary>
    public RaftServer OnAppendReply(RaftStep step, RaftServer server, AppendReply reply)
    {
        if (reply.Term > server.Term)
        {
            return StepDown(server, reply.Term, step.Effects);
        }

        if (server.Leadership is not { } leadership || reply.Term < server.Term)
        {
            return server;
        }

        var oldProgress = leadership.Progress[step.From];
        var progress = UpdateProgress(oldProgress, reply);
        var leader = server;
        if (progress != oldProgress)
        {
            var allProgress = leadership.Progress.With(step.From, progress);
            leader = server with { Leadership = leadership with { Progress = allProgress } };
        }

        if (!reply.IsAccepted)
        {
            step.Effects.Send(step.From, Request(leader, progress.Next - 1, step.At));
        }

        if (progress.Match != oldProgress.Match)
        {
            leader = AdvanceCommit(step.Self, leader, step.Effects);
        }

        return RaftReads.Answer(options, step.Self, leader, step.Effects);
    }

    /// <summary>Makes the server a follower in the same or a later term.</summary>
    public RaftServer StepDown(RaftServer server, int term, Effects<RaftMessage> effects)
    {
        if (server.Role == RaftRole.Leader)
        {
            effects.CancelTimer(RaftNode.HeartbeatTimer);
            SetElectionTimer(options, hearsLeader: false, effects);
        }

        return server with
        {
            Term = term,
            VotedFor = term > server.Term ? -1 : server.VotedFor,
            Role = RaftRole.Follower,
            Leader = -1,
            Votes = 0,
            HearsLeader = false,
            Leadership = null,
        };
    }

    private RaftProgress UpdateProgress(RaftProgress oldProgress, AppendReply reply)
    {
        var match = reply.IsAccepted ? Math.Max(oldProgress.Match, reply.Index) : oldProgress.Match;
        var next = reply.IsAccepted
            ? Math.Max(oldProgress.Next, match + 1)
            : Math.Min(oldProgress.Next, reply.Index + 1);
        var confirmedAt = options.Reads == ReadMode.Lease
            ? Math.Max(oldProgress.ConfirmedAt, reply.SentAt)
            : RaftProgress.Never;
        var round = Math.Max(oldProgress.Round, reply.Round);
        return new RaftProgress(Math.Max(next, match + 1), match, round, confirmedAt);
    }

    private AppendRequest Request(RaftServer leader, int previous, long at) => new(
        leader.Term,
        previous,
        leader.Log.TermAt(previous),
        leader.Log.After(previous),
        leader.Commit,
        leader.Leadership!.Round,
        options.Reads == ReadMode.Lease ? at : 0);

    private RaftServer AdvanceCommit(int self, RaftServer leader, Effects<RaftMessage> effects)
    {
        var progress = leader.Leadership!.Progress;
        Span<int> matchIndexes = stackalloc int[progress.Count];
        for (var i = 0; i < matchIndexes.Length; i++)
        {
            matchIndexes[i] = i == self ? leader.Log.LastIndex : progress[i].Match;
        }

        var onMajority = RaftRules.ReachedByMajority<int>(matchIndexes);
        var commit = RaftRules.Commit(leader.Log, leader.Term, leader.Commit, onMajority, options.CommitRule);
        var applied = Apply(leader, commit);
        for (var index = leader.Commit + 1; index <= commit; index++)
        {
            Acknowledge(applied, leader.Log[index], effects);
        }

        return applied;
    }

    /// <summary>Applies entries up to an index. The commit index never decreases.</summary>
    private RaftServer Apply(RaftServer server, int commit)
    {
        if (commit <= server.Commit)
        {
            return server;
        }

        var register = server.Register;
        foreach (var entry in server.Log.UpTo(commit).After(server.Commit))
        {
            register = register.Do(entry.Command, options.Deduplicate);
        }

        return server with { Commit = commit, Register = register };
    }

    /// <summary>Replies to the client if this leader created the entry. Otherwise the client has to retry.</summary>
    private static void Acknowledge(RaftServer leader, in RaftEntry entry, Effects<RaftMessage> effects)
    {
        if (entry.Term == leader.Term
            && leader.Register.Find(entry.Command.Client) is { } session
            && session.Serial == entry.Command.Serial)
        {
            effects.Send(entry.Command.Client, new ClientReply(session.Serial, session.Result));
        }
    }
}
