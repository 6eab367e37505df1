using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Migrations.Operations;

namespace Interview.Data.Startup;

/// <summary>Has migrations drop a column with SQLite's own <c>DROP COLUMN</c>, inside their transaction.</summary>
/// <remarks>
/// EF Core would rebuild the table, and commit halfway. A migration that was stopped after that could never run again.
/// </remarks>
internal sealed class SqliteDropColumnSqlGenerator(
    MigrationsSqlGeneratorDependencies dependencies, IRelationalAnnotationProvider annotations)
    : SqliteMigrationsSqlGenerator(dependencies, annotations)
{
    /// <inheritdoc/>
    public override IReadOnlyList<MigrationCommand> Generate(
        IReadOnlyList<MigrationOperation> operations,
        IModel? model = null,
        MigrationsSqlGenerationOptions options = MigrationsSqlGenerationOptions.Default) =>
        base.Generate([.. operations.Select(ReplaceDropColumn)], model, options);

    private static MigrationOperation ReplaceDropColumn(MigrationOperation operation) =>
        operation is DropColumnOperation column
            ? new SqlOperation { Sql = $"ALTER TABLE \"{column.Table}\" DROP COLUMN \"{column.Name}\";" }
            : operation;
}
