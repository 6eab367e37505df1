namespace Interview.Web.Accounts.Access;

/// <summary>
/// Marks a request that has a signed account cookie, unless the database reported that its sign-in has ended. A feature
/// is used because it survives when the request is re-executed without cookies during a database outage.
/// </summary>
internal sealed class AccountCookieFeature
{
    public static readonly AccountCookieFeature Present = new();

    private AccountCookieFeature()
    {
    }
}
