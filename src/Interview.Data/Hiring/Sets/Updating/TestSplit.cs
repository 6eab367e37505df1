using System.Text.Json;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>Continues a test in a new assessment, so that later candidates are ranked separately.</summary>
internal static class TestSplit
{
    /// <summary>Creates the successor, with the unstarted invitations, public link, graders, and viewers.</summary>
    /// <param name="test">The test, with the version and terms for its successor.</param>
    public static async Task<Guid> Create(TeamContext context, AssessmentRow test)
    {
        var id = await CreateLaterId(context, test.SetId);
        await context.Db.Assessments.Where(row => row.SetId == test.SetId && (row.ReplacedBy ?? row.Id) == test.Id)
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.ReplacedBy, id)
                .SetProperty(row => row.OpenKeyHash, (string?)null));
        var terms = test.Terms with { OpensAt = test.Terms.OpensAt > context.Now ? test.Terms.OpensAt : context.Now };
        context.Db.Assessments.Add(test with { Id = id, Terms = terms, PassingScore = null, DeletionWarnedOf = null });
        var graders = await context.Db.Graders.Where(row => row.AssessmentId == test.Id).ToListAsync();
        context.Db.Graders.AddRange(graders.Select(row => row with { AssessmentId = id }));
        await context.Db.SaveChangesAsync();
        await InvitationStore.MoveUnstarted(context.Db, test.Id, id);
        await UpdateViewers(context, test.Id, visible => visible.Append(id));
        return id;
    }

    /// <summary>Deletes a successor that no one has started, and moves everything back.</summary>
    public static async Task Undo(TeamContext context, AssessmentRow test, Guid successor)
    {
        await InvitationStore.MoveUnstarted(context.Db, successor, test.Id);
        await UpdateViewers(context, successor, visible => visible.Where(id => id != successor));
        await context.QueryAssessment(successor).ExecuteDeleteAsync();
        await context.QueryAssessment(test.Id).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.ReplacedBy, (Guid?)null)
            .SetProperty(row => row.OpenKeyHash, test.OpenKeyHash));
        await context.QueryAssessments().Where(row => row.ReplacedBy == successor)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ReplacedBy, test.Id));
    }

    /// <summary>A series is ordered by ID, but IDs from the same millisecond are in no order.</summary>
    private static async Task<Guid> CreateLaterId(TeamContext context, Guid set)
    {
        var newest = await context.QueryOpenTests(set).Select(row => row.Id).FirstAsync();
        for (var time = context.Now; ; time = time.AddMilliseconds(1))
        {
            var id = Guid.CreateVersion7(time);
            if (id > newest)
            {
                return id;
            }
        }
    }

    private static async Task UpdateViewers(
        TeamContext context, Guid test, Func<IEnumerable<Guid>, IEnumerable<Guid>> change)
    {
        var members = context.Db.Members.Where(row => row.TeamId == context.TeamId);
        foreach (var member in await members.ToListAsync())
        {
            var visible = ViewerAccess.GetVisibleIds(member) ?? [];
            if (visible.Contains(test))
            {
                var json = JsonSerializer.Serialize(change(visible).Order());
                await members.Where(row => row.UserId == member.UserId && row.Assessments == member.Assessments)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Assessments, json));
            }
        }
    }
}
