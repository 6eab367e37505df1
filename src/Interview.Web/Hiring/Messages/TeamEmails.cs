using Interview.Data.Emails;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Messages;
using Interview.Web.Accounts.Emails;
using Interview.Web.Hiring.Assessing;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Hiring.Messages;

/// <summary>Sends teams' background emails: digests for members, and reminders for candidates.</summary>
internal sealed class TeamEmails(
    NotificationDigests digests,
    CandidateReminders reminders,
    ActionItems errands,
    Organizations teams,
    Assessments assessments,
    DeletionRequests requests,
    EmailOutbox outbox,
    SiteUrl site)
{
    /// <summary>The maximum number of items in one email. The team home page lists them all.</summary>
    private const int MaxItemsPerEmail = 20;

    /// <summary>Whether a mail server and the site's URL are both configured.</summary>
    public bool CanSend => outbox.IsConfigured && site.Address is not null;

    /// <summary>
    /// Queues the due emails. If email isn't available, discards notifications so that they don't accumulate.
    /// </summary>
    public async Task SendDue(CancellationToken cancel)
    {
        await digests.SendDue(
            digest => CanSend ? BuildDigestEmail(digest, cancel) : Task.FromResult<Email?>(null), cancel);
        if (CanSend)
        {
            await reminders.SendDue(
                to => CandidateEmails.BuildReminder(
                    to, to.Key is { } key ? ToAbsoluteUrl(AssessmentEndpoints.GetUrl(key)) : null),
                cancel);
            outbox.Signal();
        }
    }

    /// <summary>Loads everything with the member's own permissions and includes only what is still pending.</summary>
    private async Task<Email?> BuildDigestEmail(Digest digest, CancellationToken cancel)
    {
        var noticed = digest.Notices.Select(notice => (notice.Kind, notice.Subject)).ToHashSet();
        var lines = (await errands.ListForUser(digest.User, digest.Organization, cancel))
            .Concat(await ListCandidateItems(digest, cancel))
            .Where(errand => noticed.Contains((errand.Kind, errand.Subject)))
            .OrderByDescending(errand => errand.Kind)
            .ToList();
        if (lines.Count == 0 || await teams.Find(digest.User, digest.Organization, cancel) is not { } team)
        {
            return null;
        }

        var start = ToAbsoluteUrl($"/teams/{team.Id}");
        var choice = ToAbsoluteUrl($"/teams/{team.Id}/settings");
        var listed = lines.Take(MaxItemsPerEmail).ToList();
        return new Email(
            digest.Address,
            $"{team.Name}: {lines[0].Text}{(lines.Count > 1 ? $", and {lines.Count - 1} more" : "")}",
            string.Concat(listed.Select(line => $"{line.Text}: {line.Title}\n{ToAbsoluteUrl(line.Address)}\n\n"))
            + (lines.Count > MaxItemsPerEmail ? $"And {lines.Count - MaxItemsPerEmail} more:\n{start}\n\n" : "")
            + $"You choose which emails you get from {team.Name}:\n{choice}\n")
        {
            Sender = team.Name,
            Links =
            [
                .. listed.Select(line => new EmailLink(line.Button, ToAbsoluteUrl(line.Address))),
                new("See all", start),
                new("Email settings", choice),
            ],
        };
    }

    private async Task<IEnumerable<ActionItem>> ListCandidateItems(Digest digest, CancellationToken cancel)
    {
        var start = $"/teams/{digest.Organization}";
        var statuses = digest.Notices.Where(notice => DescribeStatus(notice) is not null).Join(
            await assessments.ListForTeam(digest.User, digest.Organization, cancel) ?? [],
            notice => notice.Subject,
            assessment => assessment.Id,
            (notice, assessment) => new ActionItem(
                notice.Kind,
                assessment.Id,
                DescribeStatus(notice)!,
                assessment.Terms.Title,
                $"{start}/assessments/{assessment.Id}"));
        var asked = (await requests.ListOpen(digest.User, digest.Organization, cancel) ?? [])
            .GroupBy(request => request.Assessment)
            .Select(same => new ActionItem(
                NoticeKinds.DeletionAsked,
                same.Key,
                $"{PluralText.Format(same.Count(), "candidate")} asked you to delete their data",
                same.First().Title,
                start));
        return statuses.Concat(asked);
    }

    private static string? DescribeStatus(Notice notice) => notice.Kind switch
    {
        NoticeKinds.Finished => $"{PluralText.Format(notice.Count, "candidate")} finished",
        NoticeKinds.Withdrew => $"{PluralText.Format(notice.Count, "candidate")} withdrew",
        NoticeKinds.Undelivered => $"{PluralText.Format(notice.Count, "invitation")} couldn't be delivered",
        NoticeKinds.Expired => $"{PluralText.Format(notice.Count, "invitation")} expired",
        _ => null,
    };

    private string ToAbsoluteUrl(string page) => new Uri(site.Address!, page).AbsoluteUri;
}
