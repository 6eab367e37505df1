namespace Interview.Web.Hiring.Inviting;

/// <summary>The invitation that a candidate receives. The link is available only at this point.</summary>
/// <param name="Name">The candidate's name.</param>
/// <param name="Email">The candidate's address; may be empty.</param>
/// <param name="Link">The candidate's link.</param>
/// <param name="Text">An email with the link.</param>
/// <param name="MailUrl">The link that opens that email in the member's program; null if it's too long.</param>
public sealed record CandidateInvitation(string Name, string Email, string Link, string Text, string? MailUrl);
