using Interview.Data.Accounts;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>Endpoints that end sign-ins.</summary>
/// <remarks>The unused form parameters make ASP.NET Core validate the antiforgery token.</remarks>
internal static class SignOutEndpoints
{
    public static void MapSignOut(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/account/sign-out", SignOutCurrent).RequireAuthorization();
        routes.MapPost("/account/sign-out-everywhere", SignOutEverywhere).RequireAuthorization();
        routes.MapPost("/account/sign-ins/{signIn:guid}/end", SignOutById).RequireAuthorization();
    }

    private static async Task<IResult> SignOutCurrent(
        [FromForm] string? _, AccountSignIn signIn, SignIns signIns, CookieValidator validator, HttpContext context)
    {
        await EndSignIn(context.User.GetSignInId()!.Value, signIns, validator, context);
        await signIn.SignOutAsync();
        return TypedResults.LocalRedirect("/");
    }

    private static async Task<IResult> SignOutById(
        Guid signIn, [FromForm] string? _, SignIns signIns, CookieValidator validator, HttpContext context)
    {
        await EndSignIn(signIn, signIns, validator, context);
        return TypedResults.LocalRedirect("/account");
    }

    private static async Task<IResult> SignOutEverywhere(
        [FromForm] string? _,
        UserManager<Account> accounts,
        AccountSignIn signIn,
        CookieValidator validator,
        HttpContext context)
    {
        var account = await accounts.GetUserAsync(context.User);
        await accounts.UpdateSecurityStampAsync(account!);
        validator.Invalidate(account!.Id);
        await signIn.SignOutAsync();
        return TypedResults.LocalRedirect("/");
    }

    private static async Task EndSignIn(Guid signIn, SignIns signIns, CookieValidator validator, HttpContext context)
    {
        var account = context.User.GetVisitorId()!.Value;
        await signIns.End(account, signIn);
        validator.Invalidate(account);
    }
}
