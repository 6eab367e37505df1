using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.LeaseAndFence;

/// <summary>Display text for the states and disabled commands of <see cref="LeaseSystem"/>.</summary>
internal static class LeaseText
{
    private const int A = 1;
    private const int B = 2;

    public static string Describe(HolderStep step) => step switch
    {
        HolderStep.Waits => "waits for the lease",
        HolderStep.Paused => "paused",
        HolderStep.Written or HolderStep.Delayed or HolderStep.Done => "done",
        HolderStep.Stuck => "waits for an answer",
        HolderStep.Crashed => "crashed",
        _ => "runs",
    };

    /// <summary>Describes a stored value by naming the client that wrote it.</summary>
    public static string ValueOf(string? writer) => writer is null ? "no value yet" : $"the value from {writer}";

    public static string Time(long atMs) => $"{LeaseAndFenceScenario.Text(atMs)} s";

    public static IEnumerable<GuardedCommand<LeaseState>> WhyNotA(LeaseState state, long due) => state.A switch
    {
        HolderStep.Paused =>
        [
            Cannot(
                "A writes", $"A is paused until {Time(due)}: it can't tell whether its lease has expired.", state, A),
        ],
        HolderStep.Crashed => [Cannot("A writes", "A has crashed.", state, A)],
        HolderStep.Works or HolderStep.Resumed => [Cannot("A writes", "Something else has to happen first.", state, A)],
        _ => [],
    };

    public static IEnumerable<GuardedCommand<LeaseState>> WhyNotB(LeaseState state, long due) => state.B switch
    {
        HolderStep.Waits =>
        [
            Cannot(
                $"B acquires the lease with token {LeaseStory.TokenOfB}",
                $"A's lease lasts until {Time(due)}.",
                state,
                B),
        ],
        HolderStep.Works => [Cannot("B writes", $"B is processing what it read until {Time(due)}.", state, B)],
        HolderStep.Crashed => [Cannot("B writes", "B has crashed.", state, B)],
        _ => [],
    };

    private static GuardedCommand<LeaseState> Cannot(string name, string reason, LeaseState state, int lane) =>
        new(name, reason, state, _ => { }) { Lane = lane };
}
