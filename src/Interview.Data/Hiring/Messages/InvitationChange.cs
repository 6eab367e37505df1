using Interview.Data.Emails;

namespace Interview.Data.Hiring.Messages;

/// <summary>A change that a candidate who hasn't started has to be told.</summary>
/// <param name="To">The candidate, with their current terms.</param>
/// <param name="Before">What they knew until then.</param>
public sealed record InvitationChange(Addressee To, InvitationFacts Before) : EmailContent;

/// <summary>A change that a member has just made, and who tells the candidate.</summary>
/// <param name="IsEmailed">Whether an email about it is on its way. Otherwise, the member has to tell them.</param>
public sealed record SavedInvitationChange(InvitationChange Change, bool IsEmailed);

/// <summary>How to save a change that affects invitations.</summary>
/// <param name="CanEmail">Whether the site has a mail server.</param>
/// <param name="MayShortenDeadlines">Whether the member has confirmed that candidates lose time.</param>
public sealed record InvitationChangeOptions(bool CanEmail, bool MayShortenDeadlines);
