using Interview.Data.Model;
using Interview.Data.Tests.Databases;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Interview.Data.Tests.Accounts;

/// <summary>Finds the columns that can hold a person's ID. Every ID column counts unless it's excluded here.</summary>
internal static class PersonColumns
{
    private static readonly string[] NonPersonColumns =
    [
        "assessment_id", "organization_id", "session_id", "set_id", "item_id", "webhook_id", "notices.subject",
        "match_id", "round_id", "users.answer_revision", "users.revision", "assessments.replaced_by",
        "candidate_interviews.candidate_id", "decisions.candidate_id", "emails.candidate_id", "evidence.candidate_id",
        "reviews.candidate_id", "live_interviews.candidate_id", "interview_id", "candidate_links.candidate_id",
        "candidate_links.person_id", // groups a team's candidates, who aren't accounts
        "deletions.subject", // stays with the ID that a backup may still have
        "candidate_interviews.interviewer_id", // its table is empty once the database is upgraded
        "candidates.learner_id", // made for one attempt, and never has an account
    ];

    /// <summary>Counts the rows that reference a person, keyed by <c>table.column</c>.</summary>
    public static async Task<Dictionary<string, int>> Count(InterviewDb db, Guid person)
    {
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var (table, column) in ListColumns(db.Model))
        {
            var query = $$"""SELECT CAST(count(*) AS integer) AS "Value" FROM {{table}} WHERE "{{column}}" = {0}""";
            counts[$"{table}.{column}"] = await db.Database.SqlQueryRaw<int>(query, person).SingleAsync(Learner.Cancel);
        }

        return counts;
    }

    private static IEnumerable<(string Table, string Column)> ListColumns(IModel model) =>
        from type in model.GetEntityTypes()
        where !type.IsOwned()
        from property in type.GetProperties()
        let table = type.GetTableName()!
        let column = property.GetColumnName()
        where (Nullable.GetUnderlyingType(property.ClrType) ?? property.ClrType) == typeof(Guid)
            && (column != "id" || table is "users" or "accounts")
            && !NonPersonColumns.Intersect([column, $"{table}.{column}"], StringComparer.Ordinal).Any()
        select (table, column);
}
