using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Simulation.Histories.Transactions;

/// <summary>Parses a compact text notation for list-append transactions.</summary>
/// <remarks>
/// Slashes separate transactions, which are named T1, T2, and so on. <c>ax1</c> appends 1 to x, <c>rx12</c> reads x as
/// [1 2], and <c>rx</c> reads it as empty. List names are single letters, and values are single digits. A leading
/// <c>!</c> marks an aborted transaction, and <c>?</c> an unknown outcome. White space between steps is ignored.
/// <code>ax1 ry / ay1 rx</code>
/// </remarks>
internal static class TransactionText
{
    /// <summary>Parses transactions from text such as <c>ax1 ry / ay1 rx</c>.</summary>
    /// <param name="text">The text form.</param>
    /// <exception cref="FormatException">The text is malformed. The message gives the position.</exception>
    public static ImmutableArray<Transaction> Read(string text)
    {
        var cursor = new TextCursor(text);
        var transactions = ImmutableArray.CreateBuilder<Transaction>();
        var appended = new HashSet<AppendStep>();
        do
        {
            SkipWhiteSpace(cursor);
            var end = ReadOutcome(cursor);
            var steps = ReadSteps(cursor, appended);
            var name = string.Create(CultureInfo.InvariantCulture, $"T{transactions.Count + 1}");
            transactions.Add(new(name, end, steps));
        }
        while (cursor.TryTake('/'));
        return transactions.ToImmutable();
    }

    private static void SkipWhiteSpace(TextCursor cursor) => cursor.TakeWhile(char.IsWhiteSpace);

    private static OperationEnd ReadOutcome(TextCursor cursor)
    {
        if (cursor.TryTake('!'))
        {
            return OperationEnd.Failed;
        }

        if (cursor.TryTake('?'))
        {
            return OperationEnd.Unknown;
        }

        return OperationEnd.Returned;
    }

    private static ImmutableArray<ListStep> ReadSteps(TextCursor cursor, HashSet<AppendStep> appended)
    {
        var steps = ImmutableArray.CreateBuilder<ListStep>();
        SkipWhiteSpace(cursor);
        while (!cursor.IsAtEnd && cursor.Next != '/')
        {
            steps.Add(ReadStep(cursor, appended));
            SkipWhiteSpace(cursor);
        }

        if (steps.Count == 0)
        {
            throw cursor.Fault("a or r");
        }

        return steps.ToImmutable();
    }

    private static ListStep ReadStep(TextCursor cursor, HashSet<AppendStep> appended)
    {
        var stepPosition = cursor.Position;
        var isAppend = cursor.TryTake('a');
        if (!isAppend && !cursor.TryTake('r'))
        {
            throw cursor.Fault("a or r");
        }

        if (!char.IsAsciiLetter(cursor.Next))
        {
            throw cursor.Fault("a one-letter list name");
        }

        var key = cursor.Take(1);
        var digitsPosition = cursor.Position;
        var values = cursor.TakeWhile(char.IsAsciiDigit).Select(digit => digit - '0').ToImmutableArray();
        if (!isAppend)
        {
            return new ReadStep(key, values);
        }

        if (values.Length != 1)
        {
            throw cursor.FaultAt(digitsPosition, "one digit");
        }

        var step = new AppendStep(key, values[0]);
        if (!appended.Add(step))
        {
            throw cursor.FaultAt(stepPosition, $"a value that is not yet in list {key}, since each is appended once");
        }

        return step;
    }
}
