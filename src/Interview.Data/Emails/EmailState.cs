namespace Interview.Data.Emails;

/// <summary>What has become of an email.</summary>
public enum EmailState
{
    /// <summary>It wasn't tried yet.</summary>
    Waiting,

    /// <summary>The mail server is away, or wants it later.</summary>
    Delayed,

    /// <summary>The mail server took it.</summary>
    Sent,

    /// <summary>The mail server refused it for good.</summary>
    Refused,

    /// <summary>The mail server didn't take it in time.</summary>
    GivenUp,

    /// <summary>It wasn't written, as the site has no mail server.</summary>
    NoServer,

    /// <summary>It wasn't written, as the team has sent too many.</summary>
    OverLimit,
}
