namespace Interview.Simulation.Clusters;

/// <summary>Whether an action is enabled, or the reason that it isn't.</summary>
internal enum ClusterGuard
{
    Open,
    NotThere,
    BehindAnother,
    ReceiverDown,
    ReceiverPaused,
    LinkCut,
    BudgetSpent,
    AlreadyDown,
    AlreadyPaused,
    AlreadyCut,
    RepeatsAnyway,
}

/// <summary>Lists a cluster's candidate actions and determines which are enabled.</summary>
internal static class ClusterGuards
{
    /// <summary>The budget for actions that aren't faults, and so are never used up.</summary>
    private const int NoLimit = FaultBudget.Unlimited;

    /// <summary>Adds all candidate actions, enabled or not, in <see cref="ClusterActionKind"/> order.</summary>
    public static void Candidates<TState, TMessage>(
        ClusterState<TState, TMessage> state, ClusterOptions options, List<ClusterAction> into)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        var budget = options.Faults;
        AddMessages(ClusterActionKind.Deliver, NoLimit, state, into);
        AddMessages(ClusterActionKind.Drop, budget.Drop, state, into);
        AddMessages(ClusterActionKind.Duplicate, budget.Duplicate, state, into);
        foreach (var timer in state.Timers)
        {
            into.Add(new ClusterAction(ClusterActionKind.FireTimer, timer.Process, timer.Timer));
        }

        AddProcesses(ClusterActionKind.Crash, budget.Crash, options, into);
        AddProcesses(ClusterActionKind.Restart, state.Down, options, into);
        if (budget.Partition > 0)
        {
            for (var i = 0; i < options.Partitions.Length; i++)
            {
                into.Add(new ClusterAction(ClusterActionKind.Partition, Process: 0, Other: i));
            }
        }

        if (!state.Cuts.IsNone)
        {
            into.Add(new ClusterAction(ClusterActionKind.Heal, Process: 0));
        }

        AddProcesses(ClusterActionKind.Pause, budget.Pause, options, into);
        if (state.PausedMask != 0)
        {
            AddProcesses(ClusterActionKind.Resume, NoLimit, options, into);
        }

        AddProcesses(ClusterActionKind.ClockJump, budget.ClockJump, options, into);
    }

    /// <summary>Returns the first reason that an action is blocked, or <c>Open</c> if it is enabled.</summary>
    public static ClusterGuard Check<TState, TMessage>(
        ClusterState<TState, TMessage> state, ClusterAction action, ClusterOptions options)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage> => action.Kind switch
        {
            ClusterActionKind.Deliver => CheckDelivery(state, action, options.Network),
            ClusterActionKind.Drop => CheckMessage(state, action, options.Network, state.Faults.Drop),
            ClusterActionKind.Duplicate when options.Network == Network.UnorderedDuplicating =>
                ClusterGuard.RepeatsAnyway,
            ClusterActionKind.Duplicate => CheckMessage(state, action, options.Network, state.Faults.Duplicate),
            ClusterActionKind.FireTimer => CheckTimer(state, action),
            ClusterActionKind.Partition => CheckPartition(state, action, options),
            ClusterActionKind.Heal => state.Cuts.IsNone ? ClusterGuard.NotThere : ClusterGuard.Open,
            _ => CheckProcessFault(state, action, options),
        };

    private static void AddMessages<TState, TMessage>(
        ClusterActionKind kind, int budget, ClusterState<TState, TMessage> state, List<ClusterAction> into)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        if (budget <= 0)
        {
            return;
        }

        ReadOnlySpan<Part<Envelope<TMessage>>> messages = state.MessageParts;
        for (var i = 0; i < messages.Length; i++)
        {
            var message = messages[i].Value;
            if (!RepeatsAnEarlierOne(messages, i))
            {
                into.Add(new ClusterAction(kind, message.To, message.From, message.Digest));
            }
        }
    }

    /// <summary>Whether an equal message comes earlier on the same link. A link's messages are adjacent.</summary>
    private static bool RepeatsAnEarlierOne<TMessage>(ReadOnlySpan<Part<Envelope<TMessage>>> messages, int index)
        where TMessage : IEquatable<TMessage>
    {
        for (var i = index - 1; i >= 0 && messages[i].Value.IsOnLinkOf(messages[index].Value); i--)
        {
            if (messages[i].Digest == messages[index].Digest)
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsBehindAnother<TMessage>(Part<Envelope<TMessage>>[] messages, int index)
        where TMessage : IEquatable<TMessage> =>
        index > 0 && messages[index].Value.IsOnLinkOf(messages[index - 1].Value);

    private static void AddProcesses(
        ClusterActionKind kind, int budget, ClusterOptions options, List<ClusterAction> into)
    {
        if (budget <= 0)
        {
            return;
        }

        for (var i = 0; i < options.FaultyProcesses; i++)
        {
            into.Add(new ClusterAction(kind, i));
        }
    }

    private static ClusterGuard CheckDelivery<TState, TMessage>(
        ClusterState<TState, TMessage> state, ClusterAction action, Network network)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        var guard = CheckMessage(state, action, network, NoLimit);
        if (guard != ClusterGuard.Open)
        {
            return guard;
        }

        if (state.Cuts.IsCut(action.Other, action.Process))
        {
            return ClusterGuard.LinkCut;
        }

        return CheckRunning(state, action.Process);
    }

    private static ClusterGuard CheckMessage<TState, TMessage>(
        ClusterState<TState, TMessage> state, ClusterAction action, Network network, int budget)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        var index = state.IndexOf(action);
        if (index < 0)
        {
            return ClusterGuard.NotThere;
        }

        if (budget == 0)
        {
            return ClusterGuard.BudgetSpent;
        }

        if (network == Network.Ordered && IsBehindAnother(state.MessageParts, index))
        {
            return ClusterGuard.BehindAnother;
        }

        return ClusterGuard.Open;
    }

    private static ClusterGuard CheckTimer<TState, TMessage>(ClusterState<TState, TMessage> state, ClusterAction action)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        var isSet = state.Timers.Items.Contains(new SetTimer(action.Process, action.Other));
        return isSet ? CheckRunning(state, action.Process) : ClusterGuard.NotThere;
    }

    private static ClusterGuard CheckRunning<TState, TMessage>(ClusterState<TState, TMessage> state, int process)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        if (state.IsDown(process))
        {
            return ClusterGuard.ReceiverDown;
        }

        return state.IsPaused(process) ? ClusterGuard.ReceiverPaused : ClusterGuard.Open;
    }

    private static ClusterGuard CheckPartition<TState, TMessage>(
        ClusterState<TState, TMessage> state, ClusterAction action, ClusterOptions options)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        if (action.Other < 0 || action.Other >= options.Partitions.Length)
        {
            return ClusterGuard.NotThere;
        }

        if (!state.Cuts.IsNone)
        {
            return ClusterGuard.AlreadyCut;
        }

        return state.Faults.Partition == 0 ? ClusterGuard.BudgetSpent : ClusterGuard.Open;
    }

    private static ClusterGuard CheckProcessFault<TState, TMessage>(
        ClusterState<TState, TMessage> state, ClusterAction action, ClusterOptions options)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        if (action.Process >= options.FaultyProcesses)
        {
            return ClusterGuard.NotThere;
        }

        var isDown = state.IsDown(action.Process);
        var isPaused = state.IsPaused(action.Process);
        return action.Kind switch
        {
            ClusterActionKind.Restart => isDown ? ClusterGuard.Open : ClusterGuard.NotThere,
            ClusterActionKind.Resume => isPaused ? ClusterGuard.Open : ClusterGuard.NotThere,
            _ when isDown => ClusterGuard.AlreadyDown,
            ClusterActionKind.Pause when isPaused => ClusterGuard.AlreadyPaused,
            ClusterActionKind.Crash => CheckBudget(state.Faults.Crash),
            ClusterActionKind.Pause => CheckBudget(state.Faults.Pause),
            _ => CheckBudget(state.Faults.ClockJump),
        };
    }

    private static ClusterGuard CheckBudget(int budget) => budget > 0 ? ClusterGuard.Open : ClusterGuard.BudgetSpent;
}
