using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Interview.Data.Backups;

/// <summary>Copies a table's rows from one database to another.</summary>
internal abstract class TableCopier
{
    /// <summary>Creates a copier for every table in the model, each after the tables it references.</summary>
    public static IReadOnlyList<TableCopier> CreateAll(IModel model)
    {
        var types = new List<IEntityType>();
        foreach (var type in model.GetEntityTypes().Where(type => !type.IsOwned()))
        {
            AddAfterPrincipals(type, types, []);
        }

        return types.ConvertAll(Of);
    }

    public abstract Task<long> Count(InterviewDb db, CancellationToken cancel);

    /// <summary>Copies all rows in batches.</summary>
    public abstract Task Copy(InterviewDb source, InterviewDb target, CancellationToken cancel);

    private static TableCopier Of(IEntityType type) =>
        (TableCopier)Activator.CreateInstance(typeof(TableCopier<>).MakeGenericType(type.ClrType))!;

    private static void AddAfterPrincipals(IEntityType type, List<IEntityType> types, HashSet<IEntityType> entered)
    {
        if (types.Contains(type) || !entered.Add(type))
        {
            return;
        }

        foreach (var key in type.GetForeignKeys())
        {
            AddAfterPrincipals(key.PrincipalEntityType, types, entered);
        }

        types.Add(type);
    }
}

/// <inheritdoc/>
internal sealed class TableCopier<T> : TableCopier
    where T : class
{
    private const int BatchSize = 1000;

    /// <inheritdoc/>
    public override string ToString() => typeof(T).Name;

    /// <inheritdoc/>
    public override Task<long> Count(InterviewDb db, CancellationToken cancel) => db.Set<T>().LongCountAsync(cancel);

    /// <inheritdoc/>
    public override async Task Copy(InterviewDb source, InterviewDb target, CancellationToken cancel)
    {
        await foreach (var rows in source.Set<T>().AsAsyncEnumerable().Chunk(BatchSize).WithCancellation(cancel))
        {
            target.Set<T>().AddRange(rows);
            await target.SaveChangesAsync(cancel);
            target.ChangeTracker.Clear();
        }
    }
}
