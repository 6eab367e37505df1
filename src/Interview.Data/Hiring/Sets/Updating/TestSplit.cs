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
    public static async Task<Guid> Create(TeamContext work, AssessmentRow test)
    {
        var id = await CreateLaterId(work, test.SetId);
        await work.Db.Assessments.Where(row => row.SetId == test.SetId && (row.ReplacedBy ?? row.Id) == test.Id)
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.ReplacedBy, id)
                .SetProperty(row => row.OpenKeyHash, (string?)null));
        var terms = test.Terms with { OpensAt = test.Terms.OpensAt > work.Now ? test.Terms.OpensAt : work.Now };
        work.Db.Assessments.Add(test with { Id = id, Terms = terms, PassingScore = null, DeletionWarnedOf = null });
        var graders = await work.Db.Graders.Where(row => row.AssessmentId == test.Id).ToListAsync();
        work.Db.Graders.AddRange(graders.Select(row => row with { AssessmentId = id }));
        await work.Db.SaveChangesAsync();
        await InvitationStore.MoveUnstarted(work.Db, test.Id, id);
        await UpdateViewers(work, test.Id, visible => visible.Append(id));
        return id;
    }

    /// <summary>Deletes a successor that no one has started, and moves everything back.</summary>
    public static async Task Undo(TeamContext work, AssessmentRow test, Guid successor)
    {
        await InvitationStore.MoveUnstarted(work.Db, successor, test.Id);
        await UpdateViewers(work, successor, visible => visible.Where(id => id != successor));
        await work.QueryAssessment(successor).ExecuteDeleteAsync();
        await work.QueryAssessment(test.Id).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.ReplacedBy, (Guid?)null)
            .SetProperty(row => row.OpenKeyHash, test.OpenKeyHash));
        await work.QueryAssessments().Where(row => row.ReplacedBy == successor)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ReplacedBy, test.Id));
    }

    /// <summary>A series is ordered by ID, but IDs from the same millisecond are in no order.</summary>
    private static async Task<Guid> CreateLaterId(TeamContext work, Guid set)
    {
        var newest = await work.QueryOpenTests(set).Select(row => row.Id).FirstAsync();
        for (var time = work.Now; ; time = time.AddMilliseconds(1))
        {
            var id = Guid.CreateVersion7(time);
            if (id > newest)
            {
                return id;
            }
        }
    }

    private static async Task UpdateViewers(
        TeamContext work, Guid test, Func<IEnumerable<Guid>, IEnumerable<Guid>> change)
    {
        var members = work.Db.Members.Where(row => row.TeamId == work.TeamId);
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
