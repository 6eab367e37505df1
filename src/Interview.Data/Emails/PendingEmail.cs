using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Data.Hiring.Messages;
using Interview.Data.Partners;

namespace Interview.Data.Emails;

/// <summary>What a queued email is about. Its text is written from the current data when it's sent.</summary>
[JsonDerivedType(typeof(PendingReminder), "reminder")]
[JsonDerivedType(typeof(PendingChange), "change")]
[JsonDerivedType(typeof(PendingMemberInvitation), "member")]
[JsonDerivedType(typeof(PendingDigest), "digest")]
[JsonDerivedType(typeof(PendingDeletionWarning), "deletion")]
[JsonDerivedType(typeof(PendingReviews), "reviews")]
[JsonDerivedType(typeof(PendingMatch), "match")]
internal closed record PendingEmail
{
    public static PendingEmail Deserialize(string json) => JsonSerializer.Deserialize<PendingEmail>(json)!;

    public string Serialize() => JsonSerializer.Serialize(this);
}

/// <summary>A reminder that a candidate's deadline is near.</summary>
internal sealed record PendingReminder : PendingEmail;

/// <summary>A change to a candidate's invitation.</summary>
/// <param name="Before">What the candidate was last told.</param>
internal sealed record PendingChange(InvitationFacts Before) : PendingEmail;

/// <summary>An invitation to join a team. The row has the <see cref="InvitedMember"/>, encrypted.</summary>
internal sealed record PendingMemberInvitation : PendingEmail;

/// <summary>A team's news for one of its members.</summary>
internal sealed record PendingDigest(Guid TeamId, ImmutableArray<Notice> Notices) : PendingEmail;

/// <summary>The date on which a test's candidates are deleted, for an owner.</summary>
internal sealed record PendingDeletionWarning(Guid Assessment) : PendingEmail;

/// <summary>A learner's due reviews.</summary>
internal sealed record PendingReviews : PendingEmail;

/// <summary>News about a match with a practice partner.</summary>
internal sealed record PendingMatch(Guid Match, MatchEmailKind Kind) : PendingEmail;
