using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Forms;

internal static class IdentityResults
{
    /// <summary>Converts Identity's result. Its errors become one refusal.</summary>
    public static Result<Done> ToResult(this IdentityResult result) => result.Succeeded
        ? new Done()
        : new Refusal.Invalid(string.Join(' ', result.Errors.Select(error => error.Description)));
}
