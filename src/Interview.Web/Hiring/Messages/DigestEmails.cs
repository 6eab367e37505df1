using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Playback.Formatting;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Hiring.Messages;

/// <summary>Writes the email with a team's news for one of its members.</summary>
internal sealed class DigestEmails(
    ActionItems actionItems, TeamStore teams, Assessments assessments, DeletionRequests requests, SiteUrl site)
{
    /// <summary>The maximum number of items in one email. The team home page lists them all.</summary>
    private const int MaxItemsPerEmail = 20;

    /// <summary>Includes what the member may see and is still pending. Returns null if that's nothing.</summary>
    public async Task<Email?> Build(Digest digest, CancellationToken cancel)
    {
        var notifiedSubjects = digest.Notices.Select(notice => (notice.Kind, notice.Subject)).ToHashSet();
        var memberItems = await actionItems.ListForUser(digest.User, digest.TeamId, cancel);
        var candidateItems = await ListCandidateItems(digest, cancel);
        var items = memberItems.Concat(candidateItems)
            .Where(item => notifiedSubjects.Contains((item.Kind, item.Subject)))
            .OrderByDescending(item => item.Kind)
            .ToList();
        if (items.Count == 0 || await teams.Find(digest.User, digest.TeamId, cancel) is not { } team)
        {
            return null;
        }

        return FormatDigest(digest.Address, team, items);
    }

    private Email FormatDigest(string address, Team team, List<ActionItem> items)
    {
        var subject = $"{team.Name}: {items[0].Text}";
        if (items.Count > 1)
        {
            subject += $", and {items.Count - 1} more";
        }

        var teamUrl = ToAbsoluteUrl($"/teams/{team.Id}");
        var settingsUrl = ToAbsoluteUrl($"/teams/{team.Id}/settings");
        var listed = items.Take(MaxItemsPerEmail).ToList();
        var paragraphs = listed.ConvertAll(item => $"{item.Text}: {item.Title}\n{ToAbsoluteUrl(item.Address)}");
        if (items.Count > MaxItemsPerEmail)
        {
            paragraphs.Add($"And {items.Count - MaxItemsPerEmail} more:\n{teamUrl}");
        }

        paragraphs.Add($"You choose which emails you get from {team.Name}:\n{settingsUrl}\n");
        return new Email(address, subject, string.Join("\n\n", paragraphs))
        {
            Sender = team.Name,
            Links =
            [
                .. listed.Select(item => new EmailLink(item.Button, ToAbsoluteUrl(item.Address))),
                new("See all", teamUrl),
                new("Email settings", settingsUrl),
            ],
        };
    }

    private async Task<IEnumerable<ActionItem>> ListCandidateItems(Digest digest, CancellationToken cancel)
    {
        var teamUrl = $"/teams/{digest.TeamId}";
        var teamAssessments = await assessments.ListForTeam(digest.User, digest.TeamId, cancel) ?? [];
        var statusNotices = digest.Notices.Where(notice => DescribeStatus(notice) is not null);
        var statuses = statusNotices.Join(
            teamAssessments,
            notice => notice.Subject,
            assessment => assessment.Id,
            (notice, assessment) => new ActionItem(
                notice.Kind,
                assessment.Id,
                DescribeStatus(notice)!,
                assessment.Terms.Title,
                $"{teamUrl}/assessments/{assessment.Id}"));
        var openRequests = await requests.ListOpen(digest.User, digest.TeamId, cancel) ?? [];
        var deletions = openRequests
            .GroupBy(request => request.Assessment)
            .Select(group => new ActionItem(
                NoticeKinds.DeletionAsked,
                group.Key,
                $"{Numbers.Pluralize(group.Count(), "candidate")} asked you to delete their data",
                group.First().Title,
                teamUrl));
        return statuses.Concat(deletions);
    }

    private static string? DescribeStatus(Notice notice) => notice.Kind switch
    {
        NoticeKinds.Finished => $"{Numbers.Pluralize(notice.Count, "candidate")} finished",
        NoticeKinds.Withdrew => $"{Numbers.Pluralize(notice.Count, "candidate")} withdrew",
        NoticeKinds.Undelivered => $"{Numbers.Pluralize(notice.Count, "invitation")} couldn't be delivered",
        NoticeKinds.Expired => $"{Numbers.Pluralize(notice.Count, "invitation")} expired",
        _ => null,
    };

    private string ToAbsoluteUrl(string page) => new Uri(site.Address!, page).AbsoluteUri;
}
