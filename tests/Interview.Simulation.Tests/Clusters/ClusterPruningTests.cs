using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.AbdRegister;
using Interview.Simulation.Clusters.Protocols.Registers;
using Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Tests.Kernel.Search;
using State = Interview.Simulation.Clusters.ClusterState<int, byte>;

namespace Interview.Simulation.Tests.Clusters;

/// <summary>Compares a pruned search with an unpruned one.</summary>
public sealed class ClusterPruningTests
{
    public static TheoryData<Network, string> Clusters => new MatrixTheoryData<Network, string>(
        Enum.GetValues<Network>(), ["none", "loss", "crash", "cut"]);

    [Theory]
    [MemberData(nameof(Clusters))]
    [Trait("Category", "Slow")]
    public void Sleep_sets_find_the_same_states_in_the_same_order_with_fewer_steps(Network network, string faults)
    {
        var options = new ClusterOptions(3, network) { Faults = Faults(faults) };

        FindsTheSame(new ClusterSystem<CommitProcess, CommitMessage>(
            new CommitNode(new(Participants: 2)), options));
        FindsTheSame(new ClusterSystem<int, byte>(new Votes(), options));
    }

    [Fact]
    public void Sleep_sets_keep_every_history_of_the_clients() => FindsTheSame(
        new ClusterSystem<RegisterProcess<AbdServer>, RegisterMessage<AbdMessage>>(
            new AbdNode(2), new(Processes: 4, Network.Unordered)));

    [Theory]
    [MemberData(nameof(Clusters))]
    public void Symmetry_finds_one_state_of_each_orbit(Network network, string faults)
    {
        var system = new ClusterSystem<int, byte>(new Votes(), new(3, network) { Faults = Faults(faults) });

        var (all, whole) = States(system, Pruning.None);
        var (some, pruned) = States(system, Pruning.Symmetry);

        Assert.True(whole.Complete && pruned.Complete);
        Assert.Equal(all.Select(Orbit).Distinct().Order(), some.Select(Orbit).Order());
        Assert.InRange(some.Count, 1, all.Count * 0.7);
    }

    [Fact]
    public void A_path_under_symmetry_is_a_real_and_shortest_run()
    {
        var system = new ClusterSystem<int, byte>(new Votes { Voters = 4 }, new(5, Network.Unordered));
        var property = new Property<State>("not all", PropertyKind.Never, state => state.Nodes[0] == 0b11110);

        var path =
            Explorer.Search(system, [property], new() { Pruning = Pruning.Symmetry, StopWhenDecided = true }, Cancel)
            .Verdicts[0].Path!;

        PathCheck.IsRun(system, path);
        Assert.Equal(8, path.Actions.Length);
    }

    [Theory]
    [InlineData(true, 3)]
    [InlineData(false, 2)]
    public void Processes_that_differ_in_their_code_or_their_faults_are_refused(bool hasFavorite, int faulty)
    {
        var system = new ClusterSystem<int, byte>(
            new Votes(hasFavorite), new(3, Network.Unordered) { Faults = new(Crash: 1), Faulty = faulty });

        var refusal = Assert.Throws<InvalidOperationException>(() => States(system, Pruning.Symmetry));

        Assert.StartsWith("Processes 1 and 2 aren't interchangeable", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(2, false)]
    public void With_fairness_messages_arrive_but_faults_are_not_counted_on(int drops, bool isProved)
    {
        var system = new ClusterSystem<int, byte>(new Votes(), new(3, Network.Unordered) { Faults = new(Drop: drops) });
        var property = new Property<State>("all vote", PropertyKind.Eventually, state => state.Nodes[0] == 0b110)
        {
            Fairness = Fairness.Weak,
        };

        Assert.Equal(isProved, Explorer.Search(system, [property], new(), Cancel).Verdicts[0].IsProved);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static FaultBudget Faults(string name) => name switch
    {
        "loss" => new(Drop: 1, Duplicate: 1),
        "crash" => new(Crash: 1, ClockJump: 1),
        "cut" => new(Partition: 1, Pause: 1),
        _ => default,
    };

    private static void FindsTheSame<TState, TMessage>(ClusterSystem<TState, TMessage> system)
        where TState : IEquatable<TState>
        where TMessage : IEquatable<TMessage>
    {
        var (all, whole) = States(system, Pruning.None);
        var (same, pruned) = States(system, Pruning.SleepSets);

        Assert.Equal(all.Select(state => state.Digest), same.Select(state => state.Digest));
        Assert.Equal(whole.Deadlocks().Path?.Choices.ToArray(), pruned.Deadlocks().Path?.Choices.ToArray());
        Assert.InRange(pruned.Generated, 1, whole.Generated - 1);
    }

    private static (List<TState> States, Exploration<TState, ClusterAction> Found) States<TState>(
        ISystem<TState, ClusterAction> system, Pruning pruning)
        where TState : IEquatable<TState>
    {
        var states = new List<TState>();
        var collect = new Property<TState>("all", PropertyKind.Always, state =>
        {
            states.Add(state);
            return true;
        });
        return (states, Explorer.Search(system, [collect], new() { Pruning = pruning, MaxStates = 20_000 }, Cancel));
    }

    /// <summary>
    /// Returns a key shared by all states in an orbit: the leader's state and the set of its voters' states.
    /// </summary>
    private static string Orbit(State state) => string.Join('|', Enumerable.Range(1, 2)
        .Select(voter => string.Join(
            ' ',
            state.Nodes[0] >> voter & 1,
            state.Nodes[voter],
            Around(state, voter),
            state.Cuts.IsCut(0, voter),
            string.Concat(state.InFlight.Where(envelope => envelope.To == voter).Select(_ => 'a')),
            string.Concat(state.InFlight.Where(envelope => envelope.From == voter).Select(_ => 'v'))))
        .Order(StringComparer.Ordinal)
        .Append($"{Around(state, 0)} {state.Timers.Count} {state.Faults}"));

    private static string Around(State state, int process) => $"{state.IsDown(process)} {state.IsPaused(process)} "
        + $"{state.ClockJumps.ElementAtOrDefault(process)} {state.History.Clients[process].Count}";

    /// <summary>
    /// Process 0 requests votes, and retries once for missing ones. Each voter replies with its index.
    /// </summary>
    private sealed class Votes(bool hasFavorite = false) : ISymmetricNode<int, byte>
    {
        public int Voters { get; init; } = 2;

        public Range Interchangeable => 1..;

        public int Start(int self, Effects<byte> effects)
        {
            if (self == 0)
            {
                Ask(heard: 0, effects);
                effects.SetTimer(0, 1, 1);
            }

            return 0;
        }

        public int On(int self, in int state, in Input<byte> input, Effects<byte> effects)
        {
            if (self > 0)
            {
                effects.Send(0, (byte)self);
                if (state == 0)
                {
                    effects.Invoke(1);
                }

                return 1;
            }

            if (input.Kind == InputKind.Timer)
            {
                Ask(state, effects);
                return state;
            }

            return hasFavorite && input.From == 2 ? state : state | (1 << input.Message);
        }

        public int Restart(int self, in int crashed, Effects<byte> effects) => crashed;

        public void AddTo(in int state, Fingerprint digest) => digest.Add(state);

        /// <summary>
        /// Bit 0 belongs to the voter itself. The other bits record the votes that the leader received.
        /// </summary>
        public int Renumbered(in int state, ReadOnlySpan<int> numbers)
        {
            var moved = 0;
            for (var process = 0; process < numbers.Length; process++)
            {
                moved |= (state >> process & 1) << numbers[process];
            }

            return moved;
        }

        public void AddTo(in byte message, Fingerprint digest) => digest.Add(message);

        public byte Renumbered(in byte message, ReadOnlySpan<int> numbers) => (byte)numbers[message];

        private void Ask(int heard, Effects<byte> effects)
        {
            for (var voter = 1; voter <= Voters; voter++)
            {
                if ((heard >> voter & 1) == 0)
                {
                    effects.Send(voter, 0);
                }
            }
        }
    }
}
