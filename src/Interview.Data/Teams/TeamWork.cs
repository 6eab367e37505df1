using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams;

/// <summary>A member's read or write in an organization, after their right to it was checked.</summary>
internal sealed record TeamWork(InterviewDb Db, Guid User, Guid Organization, TeamRole Role, DateTimeOffset Now)
{
    /// <summary>Lets nobody else change who belongs to the organization until the transaction ends.</summary>
    public Task Lock() => Lock(Db, Organization);

    /// <summary>Notes what was done, in the same transaction, and saves all that was added.</summary>
    /// <param name="act">What.</param>
    /// <param name="subject">The id of what it was done to.</param>
    /// <param name="detail">What changed; no name of a person, which would outlive their data.</param>
    public async Task<bool> Done(TeamAct act, Guid subject, string detail = "")
    {
        Db.AuditEntries.Add(new AuditEntryRow
        {
            OrganizationId = Organization,
            Id = Guid.CreateVersion7(Now),
            At = Now,
            By = User,
            Act = act,
            Subject = subject,
            Detail = detail,
        });
        await Db.SaveChangesAsync();
        return true;
    }

    /// <summary>Lets nobody else change who belongs to an organization until the transaction ends.</summary>
    internal static Task Lock(InterviewDb db, Guid organization) => db.Organizations
        .Where(row => row.Id == organization)
        .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Name, row => row.Name));
}
