using Interview.Simulation.Programs;
using static System.FormattableString;

namespace Interview.Simulation.Races;

/// <summary>What the orders of a program that never fails leave open.</summary>
/// <param name="Caveat">Why they don't show that it's safe, or null if they do.</param>
/// <param name="UnexpiredKeys">The keys that have a TTL, but expire in no order.</param>
public sealed record RaceCoverage(string? Caveat, IReadOnlyList<string> UnexpiredKeys)
{
    public static readonly RaceCoverage Complete = new(Caveat: null, []);

    /// <summary>An update that's lost although the promise holds, or null. The caveat then describes it.</summary>
    public LostUpdate? LostUpdate { get; private init; }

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

        if (caveat is null && LostUpdate.Find(space) is { } lost)
        {
            return new(Describe(program, lost), unexpiredKeys) { LostUpdate = lost };
        }

        return new(caveat ?? CheckConditions(space), unexpiredKeys);
    }

    private static string Describe(ConcurrentProgram program, LostUpdate lost)
    {
        var writer = program.Threads[lost.Thread].Name;
        var victim = program.Threads[lost.Victim].Name;
        return Invariant($"On line {lost.Line}, {writer} can overwrite {victim}'s update of {lost.Variable}")
            + ", after reading an older value. If that matters, write a promise that it breaks.";
    }

    /// <summary>A limit that no order reaches hasn't been tested. Equal conditions count as one.</summary>
    private static string? CheckConditions(ScheduleSpace space)
    {
        var program = space.System.Program;
        var alwaysTrue = program.Statements.OfType<Branch>().Where(branch => branch.Expected is null).ToList();
        foreach (var (state, turn) in space.Transitions.TakeWhile(_ => alwaysTrue.Count > 0))
        {
            new RaceTurn(program, state, log: null) { OnExecuted = Record }.Take(turn.Thread);
        }

        return alwaysTrue is [var first, ..]
            ? Invariant($"The condition on line {first.Line} is true in every order. Start closer to the limit.")
            : null;

        void Record(ExecutedStatement executed)
        {
            if (executed is { Statement: Branch { Expected: null } branch, Result.HasJumped: true })
            {
                // Once a limit has been reached, a check of the row count is only a precaution.
                alwaysTrue.RemoveAll(other => other.Condition == branch.Condition
                    || other.Condition.Names.Contains(LocalNames.RowCount, StringComparer.Ordinal));
            }
        }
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
