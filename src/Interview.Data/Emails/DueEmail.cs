namespace Interview.Data.Emails;

/// <summary>An email that has been dequeued for sending.</summary>
/// <param name="Id">The email's ID, which is stable across retries.</param>
/// <param name="Content">What it says; null if it has expired, or if the key that encrypted it is gone.</param>
public sealed record DueEmail(Guid Id, EmailContent? Content);

/// <summary>The current facts that an email is written from.</summary>
/// <remarks>
/// Only an email whose facts can't change is queued as a finished <see cref="Email"/>: an account's link, or a sample
/// of what a member typed.
/// </remarks>
public closed record EmailContent;
