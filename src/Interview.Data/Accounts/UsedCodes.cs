using System.Globalization;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Accounts;

/// <summary>
/// Lets each code from an authenticator app sign in once, on whichever server: whoever looks over a shoulder can't use
/// it again.
/// </summary>
public sealed class UsedCodes
{
    /// <summary>The name of the rows, which owners see in their data. The code is in the column beside it.</summary>
    private const string Name = "UsedCode";

    /// <summary>Longer than any code is valid, which is a minute at most.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(5);

    private readonly ITransactionRunner _transactions;
    private readonly TimeProvider _time;

    internal UsedCodes(ITransactionRunner transactions, TimeProvider time)
    {
        (_transactions, _time) = (transactions, time);
    }

    /// <summary>Uses a code that is right. Of two sign-ins at the same moment, one has it.</summary>
    /// <param name="account">Whose code it is.</param>
    /// <param name="code">The code as it was typed.</param>
    /// <returns>Whether this is the first time; false also where it is no number.</returns>
    public Task<bool> Use(Guid account, string code, CancellationToken cancel = default) =>
        int.TryParse(code, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? _transactions.Run(db => TryMarkUsed(db, account, number), cancel)
            : Task.FromResult(false);

    private async Task<bool> TryMarkUsed(InterviewDb db, Guid account, int number)
    {
        // Kept as a number, so 012345 and 12345 are the same one.
        var code = number.ToString(CultureInfo.InvariantCulture);
        var now = _time.GetNow();
        var (at, oldest) = (FormatUnixSeconds(now), FormatUnixSeconds(now - Retention));
        await db.Database.ExecuteSqlAsync(
            $"DELETE FROM account_tokens WHERE user_id = {account} AND name = {Name} AND value <= {oldest}");
        var added = await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO account_tokens (user_id, login_provider, name, value)
            VALUES ({account}, {code}, {Name}, {at})
            ON CONFLICT DO NOTHING
            """);
        return added == 1;
    }

    /// <summary>Ten digits until the year 2286, so the strings sort chronologically.</summary>
    private static string FormatUnixSeconds(DateTimeOffset time) =>
        time.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
}
