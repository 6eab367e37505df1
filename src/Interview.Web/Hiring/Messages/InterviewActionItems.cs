using Interview.Data.Teams.Interviews;
using Interview.Data.Teams.Messages;
using Interview.Web.Accounts.Emails;

namespace Interview.Web.Hiring.Messages;

/// <summary>A curator's action items after interviews: decisions to make and to send. They aren't emailed.</summary>
internal sealed class InterviewActionItems(
    InterviewDecisions decisions, InterviewDecisionMessages messages, EmailOutbox outbox)
{
    public async Task<IReadOnlyList<ActionItem>> ListForUser(Guid user, Guid team)
    {
        var items = new List<ActionItem>();
        foreach (var (set, title, count) in await decisions.CountUndecided(user, team) ?? [])
        {
            var text = $"Decide on {PluralText.Format(count, "interview")}";
            items.Add(new(NoticeKinds.None, set, text, title, $"/teams/{team}/sets/{set}/interviews?show=decide"));
        }

        foreach (var (set, title, count) in await messages.CountUnsent(user, team, outbox.IsConfigured) ?? [])
        {
            var text = $"Send {PluralText.Format(count, "interview decision")}";
            items.Add(new(NoticeKinds.None, set, text, title, $"/teams/{team}/sets/{set}/decisions"));
        }

        return items;
    }
}
