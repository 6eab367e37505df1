namespace Interview.Web.Shared.Errors;

/// <summary>Tells the status page that its 503 is due to a database outage or overload.</summary>
/// <param name="CanRetry">Whether the page may repeat the request on its own. A form could be saved twice.</param>
/// <param name="IsOverload">Whether the database is up, but too busy.</param>
internal sealed record OutageFeature(bool CanRetry, bool IsOverload);
