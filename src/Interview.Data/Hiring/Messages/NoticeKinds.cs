namespace Interview.Data.Hiring.Messages;

/// <summary>The kinds of email notifications for team members. The numeric values are persisted.</summary>
[Flags]
public enum NoticeKinds
{
    None = 0,

    /// <summary>A candidate has finished.</summary>
    Finished = 1,

    /// <summary>Answers are awaiting the member's grades.</summary>
    MarksDue = 2,

    /// <summary>A question or a question set waits for approval.</summary>
    ApprovalDue = 4,

    /// <summary>A reviewer wants changes to what the member wrote.</summary>
    ChangesWanted = 8,

    /// <summary>A candidate wants their data deleted.</summary>
    DeletionAsked = 16,

    /// <summary>An invitation email failed.</summary>
    Undelivered = 32,

    /// <summary>An invitation expired.</summary>
    Expired = 64,

    /// <summary>A candidate withdrew by deleting their data.</summary>
    Withdrew = 128,

    /// <summary>Everything that keeps an invitation from leading to a decision.</summary>
    InvitationProblems = Undelivered | Expired | Withdrew,
}
