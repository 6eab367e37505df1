using Interview.Data.Accounts;
using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.Logging;
using Interview.Web.Accounts.SigningIn;

namespace Interview.Web.Accounts.Passkeys;

/// <summary>Verifies a browser's response to a challenge from <see cref="PasskeyEndpoints"/>.</summary>
internal sealed class AccountPasskeys(AccountSignIn signIn)
{
    /// <summary>Signs in to the account that owns a passkey.</summary>
    public async Task<Result<Done>> SignIn(string? credential)
    {
        var result = await VerifyCredential(credential, async answer =>
            await signIn.PasskeySignInAsync(await PasskeyOwner.WithCurrentOwner(answer, signIn.UserManager)));
        if (result is { Succeeded: true })
        {
            return new Done();
        }

        if (signIn.Refusal is { } refusal)
        {
            return refusal;
        }

        signIn.Logger.SignInFailed(account: null, "passkey");
        return new Refusal.Invalid("This passkey doesn't belong to any account here. Sign in another way.");
    }

    /// <summary>Adds a passkey to an account, unless the response is invalid or too late.</summary>
    public async Task<Result<Done>> Add(Account account, string? credential)
    {
        var result = await VerifyCredential(credential, signIn.PerformPasskeyAttestationAsync);
        if (result is not { Succeeded: true })
        {
            return new Refusal.Invalid("The passkey wasn't added. Try again.");
        }

        result.Passkey.Name = BrowserName.Describe(signIn.Context.Request.Headers.UserAgent.ToString());
        return (await signIn.UserManager.AddOrUpdatePasskeyAsync(account, result.Passkey)).ToResult();
    }

    /// <summary>Verifies a response. Returns null if it's missing or its challenge is gone.</summary>
    private static async Task<T?> VerifyCredential<T>(string? credential, Func<string, Task<T>> check)
        where T : class
    {
        if (string.IsNullOrEmpty(credential))
        {
            return null;
        }

        try
        {
            return await check(credential);
        }
        catch (InvalidOperationException)
        {
            // Identity throws this exception if a response arrives after its challenge has expired.
            return null;
        }
    }
}
