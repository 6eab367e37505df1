using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>Endpoints that end sign-ins.</summary>
internal static class SignOutEndpoints
{
    public const string Url = "/account/sign-out";

    public static void MapSignOut(this IEndpointRouteBuilder routes)
    {
        // Without the cast, this would be mapped as a RequestDelegate, and its redirect would be dropped.
        routes.MapPost(Url, (Func<HttpContext, Task<IResult>>)SignOutCurrent).RequireAuthorization();
        routes.MapPost("/account/sign-out-everywhere", SignOutEverywhere).RequireAuthorization();
        routes.MapPost("/account/sign-ins/{signIn:guid}/end", SignOutById).RequireAuthorization();
    }

    /// <summary>Ends the sign-in that a cookie names, and removes the cookie.</summary>
    public static async Task SignOut(ClaimsPrincipal user, HttpContext context)
    {
        await EndSignIn(user, user.GetSignInId()!.Value, context.RequestServices);
        await context.RequestServices.GetRequiredService<AccountSignIn>().SignOutAsync();
    }

    private static async Task<IResult> SignOutCurrent(HttpContext context)
    {
        await SignOut(context.User, context);
        return TypedResults.LocalRedirect("/");
    }

    private static async Task<IResult> SignOutById(Guid signIn, HttpContext context)
    {
        await EndSignIn(context.User, signIn, context.RequestServices);
        return TypedResults.LocalRedirect("/account");
    }

    private static async Task<IResult> SignOutEverywhere(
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

    private static async Task EndSignIn(ClaimsPrincipal user, Guid signIn, IServiceProvider services)
    {
        var account = user.GetVisitorId()!.Value;
        await services.GetRequiredService<SignIns>().End(account, signIn);
        services.GetRequiredService<CookieValidator>().Invalidate(account);
    }
}
