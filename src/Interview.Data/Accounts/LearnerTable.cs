using System.Linq.Expressions;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Accounts;

/// <summary>Moves, deletes, and exports a learner's rows in one table.</summary>
internal abstract class LearnerTable(string title)
{
    /// <summary>The table's heading in the data export.</summary>
    public string Title => title;

    public abstract Type Row { get; }

    /// <summary>Reassigns a visitor's rows to an account.</summary>
    public abstract Task Move(InterviewDb db, Guid visitor, Guid account);

    /// <summary>Deletes a learner's rows.</summary>
    public abstract Task Delete(InterviewDb db, Guid learner);

    /// <summary>Determines whether a learner has a row with a timestamp at or after the given time.</summary>
    public abstract Task<bool> HasRowsSince(InterviewDb db, Guid learner, DateTimeOffset time);

    /// <summary>Reads a learner's rows, excluding secrets.</summary>
    public abstract IAsyncEnumerable<object> Read(InterviewDb db, Guid learner);
}

/// <inheritdoc/>
/// <param name="title">The table's heading in the data export.</param>
/// <param name="queryRows">A learner's rows.</param>
/// <param name="projection">Selects the columns to export, or null to export the whole row.</param>
/// <param name="owner">The property that holds the learner's ID.</param>
internal sealed class LearnerTable<T>(
    string title,
    Func<InterviewDb, Guid, IQueryable<T>> queryRows,
    Expression<Func<T, object>>? projection = null,
    string owner = nameof(AttemptRow.UserId))
    : LearnerTable(title)
    where T : class
{
    /// <inheritdoc/>
    public override Type Row => typeof(T);

    /// <inheritdoc/>
    /// <remarks>
    /// Rows without a learner ID follow their parent row. In tables with one row per learner, the account's row wins.
    /// </remarks>
    public override async Task Move(InterviewDb db, Guid visitor, Guid account)
    {
        var property = db.Model.FindEntityType(typeof(T))!.FindProperty(owner);
        if (property is null)
        {
            return;
        }

        var hasOneRowPerLearner = property.FindContainingPrimaryKey() is { Properties.Count: 1 };
        if (hasOneRowPerLearner && await queryRows(db, account).AnyAsync())
        {
            await Delete(db, visitor);
        }
        else
        {
            await queryRows(db, visitor).ExecuteUpdateAsync(
                rows => rows.SetProperty(row => EF.Property<Guid>(row, owner), account));
        }
    }

    /// <inheritdoc/>
    public override Task Delete(InterviewDb db, Guid learner) => queryRows(db, learner).ExecuteDeleteAsync();

    /// <inheritdoc/>
    public override async Task<bool> HasRowsSince(InterviewDb db, Guid learner, DateTimeOffset time)
    {
        var timeProperties = db.Model.FindEntityType(typeof(T))!.GetProperties().Where(
            property => (Nullable.GetUnderlyingType(property.ClrType) ?? property.ClrType) == typeof(DateTimeOffset));
        foreach (var name in timeProperties.Select(property => property.Name))
        {
            if (await queryRows(db, learner).AnyAsync(row => EF.Property<DateTimeOffset?>(row, name) >= time))
            {
                return true;
            }
        }

        return false;
    }

    /// <inheritdoc/>
    public override IAsyncEnumerable<object> Read(InterviewDb db, Guid learner) =>
        queryRows(db, learner).Select(projection ?? (row => row)).AsAsyncEnumerable();
}
