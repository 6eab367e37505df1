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
    /// <summary>Adds all candidate actions, enabled or not, in <see cref="ClusterActionKind"/> order.</summary>
    public static void Candidates<TState, TMessage>(
        ClusterState<TState, TMessage> state, ClusterOptions options, List<ClusterAction> into)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        var budget = options.Faults;
        AddMessages(ClusterActionKind.Deliver, 1, state, into);
        AddMessages(ClusterActionKind.Drop, budget.Drop, state, into);
        AddMessages(ClusterActionKind.Duplicate, budget.Duplicate, state, into);
        foreach (var timer in state.Timers)
        {
            into.Add(new ClusterAction(ClusterActionKind.FireTimer, timer.Process, timer.Timer));
        }

        AddProcesses(ClusterActionKind.Crash, budget.Crash, options, into);
        AddProcesses(ClusterActionKind.Restart, state.Down, options, into);
        for (var i = 0; i < (budget.Partition > 0 ? options.Partitions.Length : 0); i++)
        {
            into.Add(new ClusterAction(ClusterActionKind.Partition, 0, i));
        }

        if (!state.Cuts.IsNone)
        {
            into.Add(new ClusterAction(ClusterActionKind.Heal, 0));
        }

        AddProcesses(ClusterActionKind.Pause, budget.Pause, options, into);
        AddProcesses(ClusterActionKind.Resume, state.PausedMask == 0 ? 0 : 1, options, into);
        AddProcesses(ClusterActionKind.ClockJump, budget.ClockJump, options, into);
    }

    /// <summary>Returns the first reason that an action is blocked, or <c>Open</c> if it is enabled.</summary>
    public static ClusterGuard Check<TState, TMessage>(
        ClusterState<TState, TMessage> state, ClusterAction action, ClusterOptions options)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage> => action.Kind switch
        {
            ClusterActionKind.Deliver => Message(state, action, options.Network, 1, isArriving: true),
            ClusterActionKind.Drop => Message(state, action, options.Network, state.Faults.Drop, isArriving: false),
            ClusterActionKind.Duplicate => options.Network == Network.UnorderedDuplicating
                ? ClusterGuard.RepeatsAnyway
                : Message(state, action, options.Network, state.Faults.Duplicate, isArriving: false),
            ClusterActionKind.FireTimer => state.Timers.Items.Contains(new SetTimer(action.Process, action.Other))
                ? Acting(state, action.Process)
                : ClusterGuard.NotThere,
            ClusterActionKind.Partition => Partition(state, action, options),
            ClusterActionKind.Heal => state.Cuts.IsNone ? ClusterGuard.NotThere : ClusterGuard.Open,
            _ => action.Process >= options.FaultyProcesses ? ClusterGuard.NotThere : Process(state, action),
        };

    private static void AddMessages<TState, TMessage>(
        ClusterActionKind kind, int budget, ClusterState<TState, TMessage> state, List<ClusterAction> into)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        ReadOnlySpan<Part<Envelope<TMessage>>> messages = budget > 0 ? state.MessageParts : [];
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
        for (var i = 0; i < (budget > 0 ? options.FaultyProcesses : 0); i++)
        {
            into.Add(new ClusterAction(kind, i));
        }
    }

    private static ClusterGuard Message<TState, TMessage>(
        ClusterState<TState, TMessage> state, ClusterAction action, Network network, int budget, bool isArriving)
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

        if (!isArriving)
        {
            return ClusterGuard.Open;
        }

        return state.Cuts.IsCut(action.Other, action.Process) ? ClusterGuard.LinkCut : Acting(state, action.Process);
    }

    private static ClusterGuard Acting<TState, TMessage>(ClusterState<TState, TMessage> state, int process)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        if (state.IsDown(process))
        {
            return ClusterGuard.ReceiverDown;
        }

        return state.IsPaused(process) ? ClusterGuard.ReceiverPaused : ClusterGuard.Open;
    }

    private static ClusterGuard Partition<TState, TMessage>(
        ClusterState<TState, TMessage> state, ClusterAction action, ClusterOptions options)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        if ((uint)action.Other >= (uint)options.Partitions.Length)
        {
            return ClusterGuard.NotThere;
        }

        if (!state.Cuts.IsNone)
        {
            return ClusterGuard.AlreadyCut;
        }

        return state.Faults.Partition == 0 ? ClusterGuard.BudgetSpent : ClusterGuard.Open;
    }

    private static ClusterGuard Process<TState, TMessage>(ClusterState<TState, TMessage> state, ClusterAction action)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        var isDown = state.IsDown(action.Process);
        var isPaused = state.IsPaused(action.Process);
        return action.Kind switch
        {
            ClusterActionKind.Restart => isDown ? ClusterGuard.Open : ClusterGuard.NotThere,
            ClusterActionKind.Resume => isPaused ? ClusterGuard.Open : ClusterGuard.NotThere,
            _ when isDown => ClusterGuard.AlreadyDown,
            ClusterActionKind.Pause when isPaused => ClusterGuard.AlreadyPaused,
            ClusterActionKind.Crash => Left(state.Faults.Crash),
            ClusterActionKind.Pause => Left(state.Faults.Pause),
            _ => Left(state.Faults.ClockJump),
        };
    }

    private static ClusterGuard Left(int budget) => budget > 0 ? ClusterGuard.Open : ClusterGuard.BudgetSpent;
}
