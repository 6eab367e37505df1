using Interview.Simulation.Programs;
using static System.FormattableString;

namespace Interview.Simulation.Races;

/// <summary>What the orders of a program that never fails leave open.</summary>
/// <param name="Caveat">Why they don't show that it's safe, or null if they do.</param>
/// <param name="UnexpiredKeys">The keys that have a TTL, but expire in no order.</param>
internal sealed record RaceCoverage(string? Caveat, IReadOnlyList<string> UnexpiredKeys)
{
    public static readonly RaceCoverage Complete = new(Caveat: null, []);

    /// <summary>Checks the orders of a system that <see cref="RaceRun.CreateSystem"/> made.</summary>
    public static RaceCoverage Measure(ScheduleSpace space)
    {
        var program = space.System.Program;
        if (!space.Wrong.IsZero)
        {
            return Complete;
        }

        if (!program.HasPromise)
        {
            return new("There's no promise, so we only looked for errors and deadlocks.", []);
        }

        // In the short notation, a fix often works by making a line unreachable.
        if (!program.IsTyped)
        {
            return Complete;
        }

        var (unusedLine, unexpiredKeys) = FindUnused(space);
        var caveat = program.Assumptions.FirstOrDefault() ?? CheckPromise(program) ?? CheckMySql(program);
        if (unusedLine is not null)
        {
            caveat ??= Invariant($"Line {unusedLine} runs in no order. Check the setup, and the condition before it.");
        }

        return new(caveat ?? CheckConditions(space), unexpiredKeys);
    }

    /// <summary>A limit that no order reaches hasn't been tested.</summary>
    private static string? CheckConditions(ScheduleSpace space)
    {
        var program = space.System.Program;
        if (program.Statements.OfType<Branch>().FirstOrDefault() is not { } first)
        {
            return null;
        }

        var wasFalse = false;
        foreach (var (state, turn) in space.Transitions)
        {
            new RaceTurn(program, state, log: null) { OnExecuted = Record }.Take(turn.Thread);
            if (wasFalse)
            {
                return null;
            }
        }

        return Invariant($"The condition on line {first.Line} is true in every order. Start closer to the limit.");

        void Record(ExecutedStatement executed) =>
            wasFalse |= executed is { Statement: Branch, Result.HasJumped: true };
    }

    private static (int? Line, List<string> Keys) FindUnused(ScheduleSpace space)
    {
        var program = space.System.Program;
        var statements = program.Statements.Where(statement => statement is not Branch)
            .ToHashSet<Statement>(ReferenceEqualityComparer.Instance);
        var keys = program.Statements.OfType<KeyStatement>()
            .Where(command => command is ExpireKey or SetKey { TtlSeconds: not null })
            .Select(command => program.Variable(command.Key))
            .ToHashSet();
        var canExpire = program.Statements.OfType<Sleep>().Any();
        foreach (var (state, turn) in space.Transitions)
        {
            new RaceTurn(program, state, log: null) { OnExecuted = Record }.Take(turn.Thread);
            if (statements.Count == 0 && (keys.Count == 0 || !canExpire))
            {
                break;
            }
        }

        return (statements.Min(item => (int?)item.Line), [.. keys.Order().Select(key => program.Variables[key].Name)]);

        void Record(ExecutedStatement executed)
        {
            statements.Remove(executed.Statement);
            if (executed.Statement is Sleep sleep)
            {
                keys.RemoveWhere(key => executed.Before.Ttls[key] > 0 && executed.Before.Ttls[key] <= sleep.Seconds);
            }
        }
    }

    private static string? CheckPromise(ConcurrentProgram program)
    {
        var names = program.Promise.SelectMany(condition => condition.Names).ToHashSet(StringComparer.Ordinal);
        if (program.Promise.IsEmpty || names.Overlaps(program.Statements.SelectMany(ListWritten)))
        {
            return null;
        }

        return "No client writes anything that the promise names, so it can't fail.";
    }

    private static IEnumerable<string> ListWritten(Statement statement) => statement switch
    {
        Count count => [count.Counter],
        CountOnce count => [count.Counter],
        Insert insert => [insert.Marker],
        KeyStatement command and not GetKey => [command.Key],
        QueueStatement => BrokerState.Metrics,
        _ => statement.ListAssignments().Select(assignment => assignment.Name),
    };

    private static string? CheckMySql(ConcurrentProgram program)
    {
        if (!program.MayBeMySql)
        {
            return null;
        }

        try
        {
            var system = RaceRun.CreateSystem(ProgramParser.Parse(program.Source!, isMySql: true));
            return ScheduleSpace.Count(system, Race.MaxStates).Space is { Wrong.IsZero: false }
                ? "It fails on MySQL. Write BEGIN for PostgreSQL, or end a CREATE TABLE with ENGINE=InnoDB."
                : null;
        }
        catch (FormatException)
        {
            return null; // Only PostgreSQL's model can run it.
        }
    }
}
