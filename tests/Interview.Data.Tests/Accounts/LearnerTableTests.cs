using Interview.Data.Accounts;
using Interview.Data.Model;
using Interview.Data.Tests.Databases;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Interview.Data.Tests.Accounts;

public sealed class LearnerTableTests(SqliteDatabase database) : IClassFixture<SqliteDatabase>
{
    [Fact]
    public void Every_table_that_leads_to_a_learner_moves_is_deleted_and_is_told()
    {
        using var db = database.Context();
        var leading = db.Model.GetEntityTypes()
            .Where(table => !table.IsOwned() && LeadsToLearner(table))
            .Where(table => table.ClrType != typeof(CandidateInterviewRow)) // empty once the database is upgraded
            .Select(table => table.ClrType.Name);

        Assert.Equal(
            leading.Order(StringComparer.Ordinal),
            LearnerTables.All.Select(table => table.Row.Name).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_table_is_emptied_before_those_that_it_points_at()
    {
        using var db = database.Context();
        var order = LearnerTables.All.Select(table => table.Row).ToList();

        Assert.All(order, row => Assert.All(
            db.Model.FindEntityType(row)!.GetForeignKeys().Select(key => key.PrincipalEntityType.ClrType),
            target => Assert.True(!order.Contains(target) || order.IndexOf(target) > order.IndexOf(row))));
    }

    private static bool LeadsToLearner(IReadOnlyEntityType table) =>
        table.ClrType == typeof(UserRow)
        || table.FindProperty(nameof(AttemptRow.UserId)) is not null
        || table.FindProperty(nameof(OwnQuestionRow.OwnerId)) is not null
        || table.GetForeignKeys().Select(key => key.PrincipalEntityType)
            .Any(target => target != table && LeadsToLearner(target));
}
