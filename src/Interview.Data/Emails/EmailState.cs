namespace Interview.Data.Emails;

/// <summary>The delivery status of an email.</summary>
public enum EmailState
{
    /// <summary>Delivery hasn't been attempted yet.</summary>
    Waiting,

    /// <summary>The mail server is unreachable or deferred the email.</summary>
    Delayed,

    /// <summary>The mail server accepted the email.</summary>
    Sent,

    /// <summary>The mail server rejected the email permanently.</summary>
    Refused,

    /// <summary>The email expired or was out of date, its address was corrected, or a restore dropped it.</summary>
    GivenUp,

    /// <summary>No email goes to the address, usually because no mail server is configured.</summary>
    NoServer,

    /// <summary>The email wasn't queued, because the team reached its sending limit.</summary>
    OverLimit,
}
