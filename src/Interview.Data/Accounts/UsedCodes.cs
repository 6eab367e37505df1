using System.Globalization;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Accounts;

/// <summary>Prevents replay of authenticator codes: each code works once across all servers.</summary>
public sealed class UsedCodes(ITransactionRunner transactions, TimeProvider time)
{
    /// <summary>The token name, which appears in data exports. The code is stored in the provider column.</summary>
    private const string Name = "UsedCode";

    /// <summary>Longer than any code is valid, which is a minute at most.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(5);

    /// <summary>Marks a valid code as used. Only one of several concurrent calls succeeds.</summary>
    /// <param name="code">The code as it was typed.</param>
    public async Task<Result<Done>> Use(Guid account, string code, CancellationToken cancel = default)
    {
        if (!int.TryParse(code, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            return new AccountRefusal.InvalidCode();
        }

        return await transactions.Run(db => MarkUsed(db, account, number), cancel);
    }

    private async Task<Result<Done>> MarkUsed(InterviewDb db, Guid account, int number)
    {
        // Stored as a number, so 012345 and 12345 are the same code.
        var code = number.ToString(CultureInfo.InvariantCulture);
        var now = time.GetNow();
        var at = FormatUnixSeconds(now);
        var oldest = FormatUnixSeconds(now - Retention);
        await db.Database.ExecuteSqlAsync(
            $"DELETE FROM account_tokens WHERE user_id = {account} AND name = {Name} AND value <= {oldest}");
        var added = await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO account_tokens (user_id, login_provider, name, value)
            VALUES ({account}, {code}, {Name}, {at})
            ON CONFLICT DO NOTHING
            """);
        return added == 1 ? new Done() : new AccountRefusal.CodeAlreadyUsed();
    }

    /// <summary>Formats Unix seconds, which have ten digits until 2286, so the strings sort chronologically.</summary>
    private static string FormatUnixSeconds(DateTimeOffset time) =>
        time.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
}
