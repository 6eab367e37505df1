namespace Interview.Data.Model;

/// <summary>The only row of its table. Backups share it with the database that they were taken from.</summary>
/// <remarks>Databases that were already in use before data format 6 have none.</remarks>
internal sealed class DatabaseOriginRow
{
    public required Guid Id { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }
}
