namespace Interview.Web.Accounts.Access;

/// <summary>Marks a request with a signed account cookie, unless the database said that its sign-in ended.</summary>
internal sealed class AccountCookieFeature
{
    public static readonly AccountCookieFeature Present = new();

    private AccountCookieFeature()
    {
    }
}
