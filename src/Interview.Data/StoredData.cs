using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data;

/// <summary>Row counts that let an operator compare two databases.</summary>
/// <param name="Learners">The number of learners, with or without an account.</param>
/// <param name="Answers">The total number of answers.</param>
public sealed record StoredData(long Learners, long Answers)
{
    /// <inheritdoc/>
    public override string ToString() => $"Learners: {Learners}. Answers: {Answers}.";

    /// <summary>Counts learners and answers. It also works on a backup that hasn't been upgraded.</summary>
    internal static async Task<StoredData> Count(InterviewDb db, CancellationToken cancel) =>
        new(await db.Users.LongCountAsync(cancel), await db.Attempts.LongCountAsync(cancel));
}
