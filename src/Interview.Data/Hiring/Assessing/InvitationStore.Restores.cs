using Interview.Data.Backups.Messages;
using Interview.Data.Emails;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <content>Writes with which a restore records what became of a backup's messages.</content>
internal static partial class InvitationStore
{
    public static Task<int> RestoreEmailState(IQueryable<CandidateRow> rows, EmailState? state) =>
        rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.EmailState, state));

    public static Task<int> RestoreSentDecision(IQueryable<CandidateRow> rows, ToldDecision told) =>
        rows.ExecuteUpdateAsync(set => set
            .SetProperty(row => row.SentDecision, told.Decision)
            .SetProperty(row => row.DecisionMessage, told.Message)
            .SetProperty(row => row.DecisionSentAt, told.At)
            .SetProperty(row => row.DecisionEmailState, told.Email));
}
