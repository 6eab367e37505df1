using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Forms;

namespace Interview.Web.Accounts.Forms;

/// <summary>Applies <see cref="SignInClaims.RecentSignInPolicy"/> to a form whose page doesn't require it.</summary>
internal static class RecentSignIn
{
    /// <summary>Runs a form's command, or leads to the sign-in page and back if the sign-in is too old.</summary>
    public static async Task<Result<NextPage>> RequireRecentSignIn(
        this HttpContext context, Func<Task<Result<NextPage>>> command)
    {
        if (!context.User.IsSignedInRecently(context.RequestServices.GetRequiredService<TimeProvider>()))
        {
            return new NextPage($"/account/sign-in?returnUrl={context.Request.Path}");
        }

        return await command();
    }
}
