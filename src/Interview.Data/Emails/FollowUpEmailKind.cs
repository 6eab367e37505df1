namespace Interview.Data.Emails;

/// <summary>The emails that a candidate gets after the invitation.</summary>
internal enum FollowUpEmailKind
{
    /// <summary>A reminder that the deadline to start is near.</summary>
    Reminder,

    /// <summary>The team's decision about the candidate.</summary>
    Decision,

    /// <summary>A new deadline, or another change to what the invitation said.</summary>
    Change,
}
