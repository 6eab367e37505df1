using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>A binary tree of the numbers from 1 to 65,535, whose last levels several threads share.</summary>
public sealed class FailureTests
{
    private const int FirstLeaf = 1 << 15;

    [Theory]
    [InlineData(PropertyKind.Always)]
    [InlineData(PropertyKind.AlwaysReachable)]
    [InlineData(PropertyKind.Eventually)]
    public void An_exception_in_a_step_is_a_verdict_with_its_path(PropertyKind kind)
    {
        var property = new Property<Node>("any", kind, _ => kind == PropertyKind.Always);

        var found = Search(Tree(throwsFor: 13), new(), property);

        var (verdict, failure) = (found.Verdicts[0], found.Failure!);
        Assert.Equal((SearchEnd.Failed, Outcome.Failed), (found.End, verdict.Outcome));
        Assert.Equal([1, 3, 6], verdict.Path!.States.Select(node => node.Number));
        Assert.Equal(("13", 1, 1), (failure.Exception.Message, failure.Choice, failure.Action));
        Assert.Equal("13", verdict.Failure!.Exception.Message);
    }

    [Fact]
    public void What_was_decided_before_the_exception_stays()
    {
        var five = new Property<Node>("never 5", PropertyKind.Never, node => node.Number == 5);

        var verdict = Search(Tree(throwsFor: 13), new(), five).Verdicts[0];

        Assert.Equal((Outcome.Violated, 5, null), (verdict.Outcome, verdict.Path!.Last.Number, verdict.Failure));
    }

    [Fact]
    public void An_exception_in_a_property_is_no_verdict_on_the_system() => Assert.Throws<FormatException>(() => Search(
        Tree(),
        new(),
        new Property<Node>("bad", PropertyKind.Always, node => node.Number < 5 ? true : throw new FormatException())));

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void The_number_of_threads_changes_neither_the_failure_nor_the_deadlock(int threads)
    {
        var found = Search(Tree(throwsFor: 40_001, endsAt: 19_000), new() { Threads = threads });
        var early = Search(Tree(endsAt: 19_000), new() { Threads = threads, MaxStates = 37_990 });

        Assert.Equal((39_998, 39_998, 20_000), (found.Distinct, found.Generated, found.Failure!.Path.Last.Number));
        Assert.Equal(19_000, found.Deadlocks().Path!.Last.Number);
        Assert.Equal(Outcome.Unknown, early.Deadlocks().Outcome);
    }

    [Fact]
    public void A_deadlock_is_a_verdict_with_its_path_although_no_property_asks_for_it()
    {
        var verdict = Search(Tree(endsAt: 6), new()).Deadlocks();

        Assert.Equal(("no deadlock", Outcome.Violated), (verdict.Property.Name, verdict.Outcome));
        Assert.Equal([1, 3, 6], verdict.Path!.States.Select(node => node.Number));
    }

    [Fact]
    public void A_state_in_which_the_system_may_end_is_no_deadlock() =>
        Assert.Equal(Outcome.Holds, Search(Tree(), new()).Deadlocks().Outcome);

    private static SystemOf<Node> Tree(int throwsFor = 0, int endsAt = 0) => new(new(1), 2, (node, action) =>
    {
        var next = (2 * node.Number) + action;
        if (next == throwsFor)
        {
            throw new InvalidOperationException($"{next}");
        }

        return node.Number == endsAt || node.Number >= FirstLeaf ? null : new(next);
    })
    {
        Digest = node => node.Number,
        IsFinished = node => node.Number >= FirstLeaf,
    };

    private static Exploration<Node, int> Search(
        SystemOf<Node> system, ExploreOptions options, params Property<Node>[] properties) =>
        Explorer.Search(system, properties, options, TestContext.Current.CancellationToken);

    private sealed record Node(int Number);
}
