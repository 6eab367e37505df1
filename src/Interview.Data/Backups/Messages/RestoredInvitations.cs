using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;

namespace Interview.Data.Backups.Messages;

/// <summary>Tells candidates and tracking systems when a restore takes back a deadline or another term.</summary>
internal static class RestoredInvitations
{
    /// <summary>The first data format whose queue can hold an email about a change.</summary>
    private const int DataFormat = 10;

    /// <summary>Reads what each candidate who hasn't started was told.</summary>
    public static async Task<Dictionary<Guid, ToldInvitation>> Read(InterviewDb db) =>
        await db.HasDataFormat(DataFormat) ? await InvitationChanges.LoadTold(db) : [];

    /// <summary>Call it after the other messages are settled, because that drops what the old database lacks.</summary>
    public static async Task Correct(InterviewDb db, MessageSnapshot old, DateTimeOffset now)
    {
        var rescheduled = new List<CandidateRow>();
        foreach (var (id, restored) in await Read(db))
        {
            if (!old.Invitations.TryGetValue(id, out var latest))
            {
                continue;
            }

            if (latest.Known != restored.Known)
            {
                await InvitationChanges.CorrectIfOutdated(db, id, latest.Known, now);
            }

            if (latest.Current.Deadline != restored.Current.Deadline)
            {
                rescheduled.Add(restored.Row);
            }
        }

        await WebhookEvents.NotifyTrackersOfDeadlines(db, rescheduled, now);
    }
}
