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
public static class TransactionText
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
            Skip(cursor);
            var end = cursor.TryTake('!')
                ? OperationEnd.Failed
                : cursor.TryTake('?') ? OperationEnd.Unknown : OperationEnd.Returned;
            var steps = ImmutableArray.CreateBuilder<ListStep>();
            for (Skip(cursor); !cursor.IsAtEnd && cursor.Next != '/'; Skip(cursor))
            {
                steps.Add(ReadStep(cursor, appended));
            }

            var name = string.Create(CultureInfo.InvariantCulture, $"T{transactions.Count + 1}");
            transactions.Add(steps.Count > 0 ? new(name, end, steps.ToImmutable()) : throw cursor.Fault("a or r"));
        }
        while (cursor.TryTake('/'));
        return transactions.ToImmutable();
    }

    private static void Skip(TextCursor cursor) => cursor.TakeWhile(char.IsWhiteSpace);

    private static ListStep ReadStep(TextCursor cursor, HashSet<AppendStep> appended)
    {
        var place = cursor.Position;
        var isAppend = cursor.TryTake('a');
        if (!isAppend && !cursor.TryTake('r'))
        {
            throw cursor.Fault("a or r");
        }

        var key = char.IsAsciiLetter(cursor.Next)
            ? cursor.Next.ToString()
            : throw cursor.Fault("a one-letter list name");
        cursor.TryTake(cursor.Next);
        var digits = cursor.Position;
        var values = cursor.TakeWhile(char.IsAsciiDigit).Select(digit => digit - '0').ToImmutableArray();
        if (!isAppend)
        {
            return new ReadStep(key, values);
        }

        var step = values is [var value] ? new AppendStep(key, value) : throw cursor.FaultAt(digits, "one digit");
        if (!appended.Add(step))
        {
            throw cursor.FaultAt(place, $"a value that is not yet in list {key}, since each is appended once");
        }

        return step;
    }
}
