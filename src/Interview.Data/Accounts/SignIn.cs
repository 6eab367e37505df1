namespace Interview.Data.Accounts;

/// <summary>A signed-in browser session.</summary>
/// <param name="Id">The ID stored in the browser's cookie.</param>
/// <param name="Browser">A readable description of the browser.</param>
/// <param name="At">When the user signed in.</param>
/// <param name="SeenAt">When the session was last used, to the hour.</param>
public sealed record SignIn(Guid Id, string Browser, DateTimeOffset At, DateTimeOffset SeenAt);
