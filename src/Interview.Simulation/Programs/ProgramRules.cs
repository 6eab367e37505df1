using System.Collections.Immutable;

namespace Interview.Simulation.Programs;

/// <summary>Validates the program rules that types can't express: size limits and declared names.</summary>
public static class ProgramRules
{
    internal const int MinThreads = 2;
    internal const int MaxThreads = 4;
    internal const int MaxSteps = 8;
    internal const int MaxStatements = 8;
    internal const int MaxDeclarations = 12;
    internal const int MaxRetries = 10;
    internal const int MaxTerms = 8;
    internal const int MaxNameLength = 24;
    internal const long MaxLiteral = 1_000_000;
    internal const string TextInArithmetic = "A text can't be added or subtracted.";

    /// <summary>The thread index of a <see cref="ProgramPlace"/> that is outside every thread.</summary>
    private const int NoThread = -1;

    private static readonly ImmutableArray<string> Reserved =
        ["and", "compare", "crash", "for", "from", "once", "or", "promise", "thread", "to", "when"];

    internal static ProgramFault? FirstFault(ConcurrentProgram program) => Faults(program).FirstOrDefault();

    internal static ImmutableArray<string> GetLocals(ThreadProgram thread) =>
    [
        .. thread.Steps.SelectMany(step => step.Statements)
            .SelectMany(statement => new[] { statement.Target, statement.SetsRowCount ? LocalNames.RowCount : null })
            .OfType<string>()
            .Distinct(StringComparer.Ordinal),
    ];

    /// <summary>Whether a text can be a name: a letter, then letters, digits and underscores.</summary>
    public static bool IsName(string text) =>
        text.Length is > 0 and <= MaxNameLength
        && char.IsAsciiLetter(text[0])
        && text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_')
        && !Reserved.Contains(text, StringComparer.Ordinal);

    private static IEnumerable<ProgramFault> Faults(ConcurrentProgram program)
    {
        var programFaults = DeclarationFaults(program)
            .Concat(StorageRules.FindFaults(program))
            .Concat(PromiseFaults(program));
        foreach (var fault in programFaults)
        {
            yield return fault;
        }

        var count = program.Threads.Length;
        if (count is < MinThreads or > MaxThreads)
        {
            yield return new(
                new ProgramPlace(NoThread), $"A program must have {MinThreads} to {MaxThreads} threads, not {count}.");
        }

        for (var thread = 0; thread < count; thread++)
        {
            foreach (var fault in NameFaults(program, thread).Concat(SizeFaults(program, thread)))
            {
                yield return fault;
            }

            if (new ThreadRules(program, thread).FirstFault() is { } threadFault)
            {
                yield return threadFault;
            }
        }
    }

    private static IEnumerable<ProgramFault> DeclarationFaults(ConcurrentProgram program)
    {
        string[] names =
            [.. program.Variables.Select(variable => variable.Name), .. program.Mutexes, .. program.Counters];
        if (names.Length > MaxDeclarations)
        {
            yield return new(
                new ProgramPlace(NoThread),
                $"There can be at most {MaxDeclarations} declarations, not {names.Length}.");
        }

        for (var i = 0; i < names.Length; i++)
        {
            var place = new ProgramPlace(NoThread, i);
            var declared = program.Variables.ElementAtOrDefault(i);
            if (!IsName(names[i]) && !IsKeyName(declared))
            {
                yield return new(place, InvalidNameMessage(names[i]));
            }
            else if (names.AsSpan(0, i).Contains(names[i]))
            {
                yield return new(place, $"\"{names[i]}\" is declared twice.");
            }
            else if (declared is not null
                && IsTooLarge(declared.Initial)
                && program.Labels.Texts.Find(declared.Initial) is null)
            {
                yield return new(place, TooLarge);
            }
        }
    }

    /// <summary>A Redis key can have parts, as in <c>lock:order:7</c>.</summary>
    private static bool IsKeyName(SharedVariable? variable) =>
        variable is { Storage: Storage.Key, Name.Length: <= 2 * MaxNameLength }
        && variable.Name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '_' or ':' or '.' or '-');

    private static IEnumerable<ProgramFault> PromiseFaults(ConcurrentProgram program)
    {
        var place = new ProgramPlace(NoThread);
        var texts = program.IsTyped ? new TextRules(program) : null;
        var messages = program.Labels.Failures.Concat(program.Labels.Warnings);
        var messageConditions = messages.Select(message => message.When).OfType<Condition>();
        foreach (var condition in program.Promise.Concat(messageConditions).SelectMany(item => item.Comparisons))
        {
            if (texts?.FindFault(condition) is { } text)
            {
                yield return new(place, text);
            }

            if (ExpressionFault(condition.Left) is { } left)
            {
                yield return new(place, left);
            }

            if (ExpressionFault(condition.Right) is { } right)
            {
                yield return new(place, right);
            }

            foreach (var name in condition.Names.Where(name => !program.HasValue(name)))
            {
                yield return new(place, UnknownNameMessage(program, name));
            }
        }
    }

    private static string UnknownNameMessage(ConcurrentProgram program, string name)
    {
        var message = $"The invariant refers to \"{name}\", which isn't a shared variable or a counter.";
        var known = program.Variables.Select(variable => variable.Name).Concat(program.Counters).ToList();
        if (known.Count > 0)
        {
            message += $" This program has: {string.Join(", ", known)}.";
        }

        return message;
    }

    private static IEnumerable<ProgramFault> NameFaults(ConcurrentProgram program, int thread)
    {
        var name = program.Threads[thread].Name;
        var place = new ProgramPlace(thread);
        if (!IsName(name))
        {
            yield return new(place, InvalidNameMessage(name));
        }

        // Schedules concatenate thread names with no separator, so no name can be a prefix of another.
        var other = program.Threads.Take(thread).FirstOrDefault(earlier =>
            earlier.Name.StartsWith(name, StringComparison.Ordinal)
            || name.StartsWith(earlier.Name, StringComparison.Ordinal));
        if (other is not null)
        {
            yield return new(place, $"The names \"{name}\" and \"{other.Name}\" start the same way.");
        }
    }

    private static IEnumerable<ProgramFault> SizeFaults(ConcurrentProgram program, int thread)
    {
        var steps = program.Threads[thread].Steps;
        if (steps.Length is < 1 or > MaxSteps)
        {
            yield return new(
                new ProgramPlace(thread), $"A thread must have 1 to {MaxSteps} steps, not {steps.Length}.");
        }

        for (var step = 0; step < steps.Length; step++)
        {
            var length = steps[step].Statements.Length;
            if (length is < 1 or > MaxStatements)
            {
                yield return new(
                    new ProgramPlace(thread, step),
                    $"A step must have 1 to {MaxStatements} statements, not {length}.");
            }
        }
    }

    internal static string? ExpressionFault(Expression expression) => expression switch
    {
        { Terms: > MaxTerms } => $"An expression can have at most {MaxTerms} terms, not {expression.Terms}.",
        Sum sum when IsText(sum.Left) || IsText(sum.Right) => TextInArithmetic,
        Difference difference when IsText(difference.Left) || IsText(difference.Right) => TextInArithmetic,
        Sum sum => ExpressionFault(sum.Left) ?? ExpressionFault(sum.Right),
        Difference difference => ExpressionFault(difference.Left) ?? ExpressionFault(difference.Right),
        Literal { Text: null } literal when IsTooLarge(literal.Number) => TooLarge,
        Term => null,
    };

    internal static bool IsTooLarge(long number) => number is < -MaxLiteral or > MaxLiteral;

    internal static string InvalidNameMessage(string text) =>
        $"\"{text}\" isn't a valid name. Start with a letter, use up to {MaxNameLength} letters, digits, and "
        + "underscores, and avoid keywords.";

    private static bool IsText(Expression expression) => expression is Literal { Text: not null };

    private static string TooLarge => $"A number must be from -{MaxLiteral} to {MaxLiteral}.";
}
