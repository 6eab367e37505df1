using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Learning;

/// <summary>Identifies the state of a learner's old answers. A checkpoint is valid while this stays the same.</summary>
/// <param name="UserCreatedAt">Tells a deleted learner from a new one with the same ID.</param>
/// <param name="Id">The value that <see cref="Update"/> last wrote.</param>
internal sealed record AnswerRevision(DateTimeOffset UserCreatedAt, Guid? Id)
{
    /// <summary>The minimum age of a checkpointed answer, even if node clocks differ by a day.</summary>
    public static readonly TimeSpan MinAge = TimeSpan.FromDays(1);

    /// <summary>
    /// Invalidates a learner's checkpoints. Call it in any transaction that adds, moves, or deletes attempts that may
    /// be older than <see cref="MinAge"/>.
    /// </summary>
    public static Task Update(InterviewDb db, Guid user)
    {
        Guid? revision = Guid.NewGuid();
        db.MarkLearnerChanged(user);

        // An upgrade step has no transaction runner to change the learner's revision for it.
        return db.Users.Where(row => row.Id == user).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.AnswerRevision, revision)
            .SetProperty(row => row.Revision, revision));
    }
}
