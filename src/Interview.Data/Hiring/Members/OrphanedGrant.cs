namespace Interview.Data.Hiring.Members;

/// <summary>An active key, link, webhook, or join rule whose creator left or lost the right to create it.</summary>
public sealed record OrphanedGrant(Guid Id, GrantKind Kind, GrantCreator Maker);

/// <summary>The kinds of access that can outlive their creator's role.</summary>
public enum GrantKind
{
    /// <summary>An API key.</summary>
    Key,

    /// <summary>A link to the results of an assessment.</summary>
    ReportLink,

    /// <summary>A webhook endpoint.</summary>
    Webhook,

    /// <summary>A rule that lets users join with a company sign-in.</summary>
    JoinRule,
}
