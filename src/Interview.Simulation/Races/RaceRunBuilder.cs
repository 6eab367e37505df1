using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using Interview.Simulation.Programs;
using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Races;

/// <summary>Computes a race scenario's facts and verdicts from its program, and keeps a witness for each.</summary>
internal sealed class RaceRunBuilder(IScenario scenario, Settings settings, ulong seed, RaceProgram program)
{
    private readonly RunBuilder _run = new(scenario, settings, seed);
    private readonly Dictionary<string, Sequence<int>> _witnesses = [with(StringComparer.Ordinal)];
    private string? _violation;

    private IReadOnlyList<RaceEnding> Endings => field ??= RaceEnding.ListAll(program);

    /// <summary>Sets a fact to the highest value that any order ends with.</summary>
    public RaceRunBuilder Highest(string name, Func<ProgramState, long> measure) =>
        Measure(name, measure, Endings.Max(ending => measure(ending.State)));

    /// <summary>Sets a fact to the lowest value that any order ends with.</summary>
    public RaceRunBuilder Lowest(string name, Func<ProgramState, long> measure) =>
        Measure(name, measure, Endings.Min(ending => measure(ending.State)));

    /// <summary>Sets a fact to the number of orders with some ending.</summary>
    public RaceRunBuilder Count(string name, Func<ProgramState, bool> matches)
    {
        var count = CountOrders(matches);
        if (!count.IsZero)
        {
            _witnesses[name] = FindWorst(matches);
        }

        // Retries can make for more orders than an int holds.
        FactValue value = count <= int.MaxValue
            ? new WholeValue((int)count)
            : new WordValue(count.ToString("N0", CultureInfo.InvariantCulture));
        _run.Fact(name, value);
        return this;
    }

    /// <summary>Sets a fact that's about one order.</summary>
    public RaceRunBuilder Fact(string name, FactValue value, RaceRun witness, params ImmutableArray<FormulaStep> steps)
    {
        _witnesses[name] = witness.Finish().Order;
        _run.Fact(name, value, steps);
        return this;
    }

    /// <summary>Sets a fact to the number of clients that have to wait while the first one stalls.</summary>
    public RaceRunBuilder Blocked(string name)
    {
        var stalled = program.StallFirstClient();
        return Fact(name, new WholeValue(stalled.Last.Queue.Count), stalled);
    }

    /// <summary>Judges the program's invariants over every order.</summary>
    public RaceRunBuilder CheckInvariants()
    {
        foreach (var invariant in program.Invariants)
        {
            var broken = CountOrders(state => !invariant.Holds(state));
            if (!broken.IsZero)
            {
                _witnesses[invariant.Name] = FindWorst(state => !invariant.Holds(state));
            }

            _run.Verdict(invariant.Name, broken.IsZero, Explain(invariant, broken));
        }

        return this;
    }

    /// <summary>Records a verdict that isn't about every order.</summary>
    public RaceRunBuilder Verdict(string name, bool holds, string reason)
    {
        if (!holds)
        {
            _violation = reason;
        }

        _run.Verdict(name, holds, reason);
        return this;
    }

    /// <summary>Builds the run, with an order that has the worst ending as its example.</summary>
    public ScenarioRun Build() => Build(FindWorst(_ => true));

    public ScenarioRun Build(Sequence<int> example)
    {
        var run = ProgramRun.Of(program.System, example.Select(client => new Turn(client)), _violation);
        return _run.Result(new RaceWitnesses(example, _witnesses)).Build(run.Trace, run.Choices);
    }

    private RaceRunBuilder Measure(string name, Func<ProgramState, long> measure, long value)
    {
        _witnesses[name] = FindWorst(state => measure(state) == value);
        _run.Fact(name, new WholeValue((int)value));
        return this;
    }

    private Sequence<int> FindWorst(Func<ProgramState, bool> matches) => Endings
        .Where(ending => matches(ending.State))
        .MaxBy(ending => (
            program.System.IsBroken(ending.State),
            program.MeasureDamage(ending.State),
            Race.ListRejected(ending.State).Count()))!
        .Order;

    private BigInteger CountOrders(Func<ProgramState, bool> matches) => Endings
        .Where(ending => matches(ending.State))
        .Aggregate(BigInteger.Zero, (sum, ending) => sum + ending.Count);

    private string Explain(RaceInvariant invariant, BigInteger broken)
    {
        var total = CountOrders(_ => true);
        var noun = program.System.Program.Labels.Noun;
        if (broken.IsZero)
        {
            return $"It holds in every {noun}.";
        }

        if (total.IsOne)
        {
            return $"In the only possible {noun}, {invariant.Violation}.";
        }

        return string.Create(
            CultureInfo.InvariantCulture, $"In {broken:N0} of {total:N0} {noun}s, {invariant.Violation}.");
    }
}
