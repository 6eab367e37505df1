namespace Interview.Data.Model;

/// <summary>An upgrade step that has finished in this database, or that it never needed.</summary>
internal sealed class AppliedUpgradeRow
{
    public required int Step { get; init; }
}
