using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Records;

/// <summary>The people and systems that received a candidate's data.</summary>
/// <param name="Members">The number of members who can read the data.</param>
/// <param name="Systems">The names of the API keys that can or could read it, and the hosts of webhooks.</param>
/// <param name="Entries">
/// The audit entries for shared links and downloads that include the candidate, oldest first.
/// </param>
public sealed record FileRecipients(int Members, ImmutableArray<string> Systems, ImmutableArray<AuditEntry> Entries)
{
    private static readonly List<TeamAction> DisclosureActions =
        [TeamAction.SharedReport, TeamAction.Downloaded, TeamAction.DownloadedFile];

    /// <summary>
    /// Loads the recipients from the audit log. Results include a candidate once their attempt has ended.
    /// </summary>
    internal static async Task<FileRecipients> Load(
        TeamContext context, CandidateRow row, DateTimeOffset? endedAt, bool namesMembers, CancellationToken cancel)
    {
        var db = context.Db;
        var team = context.TeamId;
        var members = await db.Members.Where(memberRow => memberRow.TeamId == team).ToListAsync(cancel);
        var entries = await LoadActions(context, row, namesMembers, cancel);
        var firstInterviewAt = await db.LiveInterviews
            .Where(live => live.CandidateId == row.Id && live.FrozenReport == null)
            .MinAsync(live => (DateTimeOffset?)live.CreatedAt, cancel);
        var interviewers = await db.PanelMembers
            .Where(member => db.LiveInterviews.Any(live => live.Id == member.InterviewId && live.CandidateId == row.Id))
            .Select(member => member.MemberId)
            .ToListAsync(cancel);
        return new FileRecipients(
            members.Count(CanRead),
            await ListSystems(context, row, cancel),
            [.. entries.Where(Includes)]);

        bool CanRead(MemberRow member) => interviewers.Contains(member.UserId)
            || ViewerAccess.GetVisibleIds(member)?.Contains(row.AssessmentId) != false;

        bool Includes(AuditEntry logEntry)
        {
            // A team-wide results download has the scorecards, so it includes a candidate once they have an interview.
            if (logEntry.Subject == team && logEntry.Detail == nameof(Download.Results))
            {
                return logEntry.At >= firstInterviewAt;
            }

            // The candidates table lists people from their invitation on.
            if (logEntry.Detail == nameof(Download.Candidates))
            {
                return logEntry.At >= DecisionIds.GetTime(row.Id);
            }

            var coversManyCandidates = logEntry.Subject == row.AssessmentId || logEntry.Subject == team;
            return !coversManyCandidates || GetDisclosureEnd(logEntry) >= endedAt;
        }
    }

    private static async Task<ImmutableArray<string>> ListSystems(
        TeamContext context, CandidateRow row, CancellationToken cancel)
    {
        var keys = await context.Db.ApiKeys
            .Where(key => key.TeamId == context.TeamId && key.Scopes != ApiScopes.ReadSets)
            .OrderBy(key => key.Id).Select(key => key.Name).ToListAsync(cancel);

        // An interview without a test causes no webhook.
        var webhooks = await context.Db.Webhooks
            .Where(webhook => webhook.TeamId == context.TeamId && webhook.Tracker == null)
            .Where(_ => context.Db.Assessments.Any(test => test.Id == row.AssessmentId && !test.IsInterviewOnly))
            .OrderBy(webhook => webhook.Id).Select(webhook => webhook.Address).ToListAsync(cancel);
        return [.. keys.Concat(webhooks.Select(address => new Uri(address).Host)).Distinct(StringComparer.Ordinal)];
    }

    private static Task<List<AuditEntry>> LoadActions(
        TeamContext context, CandidateRow row, bool namesMembers, CancellationToken cancel)
    {
        var db = context.Db;
        var team = context.TeamId;
        return db.AuditEntries
            .Where(entryRow => entryRow.TeamId == team && DisclosureActions.Contains(entryRow.Action))
            .Where(entry => entry.Subject == row.Id || entry.Subject == row.AssessmentId || entry.Subject == team
                || ((entry.Detail == nameof(Download.Results) || entry.Detail == nameof(Download.Candidates))
                    && db.LiveInterviews.Any(live =>
                        live.CandidateId == row.Id && live.SetId == entry.Subject && live.CreatedAt <= entry.At)))
            .OrderBy(entryRow => entryRow.Id)
            .Select(entryRow => new AuditEntry(
                entryRow.At,
                db.Accounts.Where(by => namesMembers && by.Id == entryRow.By).Select(by => by.Email).FirstOrDefault(),
                entryRow.Action,
                entryRow.Subject,
                entryRow.Detail))
            .ToListAsync(cancel);
    }

    /// <summary>Returns a download's time, or a shared link's expiry. A link's entry has its days as detail.</summary>
    private static DateTimeOffset GetDisclosureEnd(AuditEntry logEntry) => logEntry.Action == TeamAction.SharedReport
        ? logEntry.At.AddDays(int.Parse(logEntry.Detail, CultureInfo.InvariantCulture))
        : logEntry.At;
}
