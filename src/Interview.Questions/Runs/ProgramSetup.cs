using System.Collections.Immutable;
using Interview.Simulation;
using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Questions.Runs;

/// <summary>Runs a program for a question.</summary>
public sealed record ProgramSetup : RunSetup
{
    private const int MaxStates = 2_000;

    private readonly ProgramTemplate _template;

    public ProgramSetup(ProgramTemplate template, string? order)
    {
        _template = template;
        Program = template.Expand();
        Order = order;
    }

    /// <summary>The source text, with all names filled in.</summary>
    public string Program { get; }

    /// <summary>The only order to run, such as ABAB, or null for all of them.</summary>
    public string? Order { get; }

    public override bool IsScript => ScriptDetector.IsScript(Parse());

    /// <summary>Compares what runs, wherever in the file it was written.</summary>
    public bool Equals(ProgramSetup? other) => base.Equals(other) && Program == other.Program && Order == other.Order;

    public override int GetHashCode() => HashCode.Combine(base.GetHashCode(), Program, Order);

    public override ImmutableArray<RunResult> Run()
    {
        var system = RaceRun.CreateSystem(Parse());
        if (ParseOrder(Order ?? "").Any(thread => thread >= system.Program.Threads.Length))
        {
            throw new FormatException($"The order {Order} names a thread that the program doesn't have.");
        }

        var orders = Order is null ? ListOrders(system) : [ParseOrder(Order)];
        return [.. orders.Select(order => CreateResult(RaceRun.Start(system, order).Finish()))];
    }

    public override string GetFingerprint()
    {
        var steps = ProgramText.Print(Parse()).Split('\n', StringSplitOptions.TrimEntries)
            .Select(WithoutSkips);
        var order = Order is null ? [] : FindOrderActuallyRun();
        return string.Join('\n', steps.Where(step => step.Length > 0)) + string.Concat(order);
    }

    private static string WithoutSkips(string step) =>
        string.Join(';', step.Split("; ").Where(statement => statement != "skip"));

    private Sequence<int> FindOrderActuallyRun() => Run()[0].Race!.Order;

    private static Sequence<int> ParseOrder(string order) => [.. order.Select(letter => letter - 'A')];

    /// <summary>Lists the program's example, and then an order for each set of final values.</summary>
    private static IEnumerable<Sequence<int>> ListOrders(ProgramSystem system)
    {
        var space = ScheduleSpace.Count(system, MaxStates).Space
            ?? throw new FormatException($"The program has over {MaxStates} states. Shorten it, or give an order.");
        var statesByOutcome = space.Endings.Select(ending => ending.State)
            .GroupBy(state => (state.Values, state.Counters, state.Events, system.IsBroken(state)));
        var orderPerOutcome = statesByOutcome.Select(states => space.FindRun(states.ToHashSet()));
        var example = ParseOrder(system.Program.Labels.Example);
        return orderPerOutcome.Prepend(example);
    }

    private static object GetValue(RaceRun run, string name)
    {
        var value = run.System.ValueOf(run.Last, name);
        var isMissingKey = run.Last.Ttls.ElementAtOrDefault(run.Program.Variable(name)) == RedisKeys.Missing;
        var texts = run.Program.Labels.Texts;
        if (isMissingKey && !texts.IsEmpty)
        {
            return "nil";
        }

        if (texts.Find(value) is { } text)
        {
            return text;
        }

        return (decimal)value;
    }

    /// <summary>The parser reports positions in the expanded text, which the author never sees.</summary>
    private ConcurrentProgram Parse()
    {
        try
        {
            return ProgramText.Parse(Program);
        }
        catch (FormatException error) when (ErrorPosition.Find(error) is { } position)
        {
            var line = _template.FindFileLine(position.Line, position.Column);
            throw new InvalidRunException(line, position.Problem, error);
        }
    }

    private RunResult CreateResult(RaceRun run)
    {
        var values = run.Program.Variables.Select(variable => variable.Name)
            .Concat(run.Program.Counters)
            .Concat(BrokerState.Metrics)
            .Where(run.Program.HasValue)
            .Select(name => (name, GetValue(run, name)));
        return new RunResult(this, [(RunResult.Holds, !run.System.IsBroken(run.Last)), .. values]) { Race = run };
    }
}
