using System.Security.Claims;
using Interview.Data.Visitors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Components.Authorization;

namespace Interview.Web.Shared.Visitors;

/// <summary>Identifies the current learner, with or without an account, by the ID in their cookie.</summary>
internal static class VisitorCookie
{
    /// <summary>Gets the URL-encoded location to return to after sign-in. Forms aren't resubmitted.</summary>
    public static string GetReturnUrl(HttpContext context) => Uri.EscapeDataString(
        HttpMethods.IsGet(context.Request.Method) ? context.Request.Path + context.Request.QueryString : "/account");

    /// <summary>Gets the visitor's ID, or null if they haven't saved anything yet.</summary>
    public static Guid? GetVisitorId(this ClaimsPrincipal user) =>
        Guid.TryParse(user.FindFirstValue(ClaimTypes.NameIdentifier), out var id) ? id : null;

    /// <summary>Gets the visitor's ID, or null if they haven't saved anything yet.</summary>
    public static async Task<Guid?> GetVisitorId(this Task<AuthenticationState> authentication) =>
        (await authentication).User.GetVisitorId();

    /// <summary>
    /// Gets the key that a request counts against: the visitor's ID, or their IP address if they have none yet.
    /// </summary>
    public static string GetVisitorKey(this HttpContext context) =>
        context.User.GetVisitorId()?.ToString() ?? context.Connection.RemoteIpAddress?.ToString() ?? "";

    /// <summary>Returns the visitor's ID, creating the visitor and setting the cookie if necessary.</summary>
    /// <exception cref="NewVisitorLimitException">The client's IP address has added too many visitors.</exception>
    public static async Task<Guid> EnsureVisitor(this HttpContext context, VisitorAccounts visitors)
    {
        if (context.User.GetVisitorId() is { } known && await visitors.Exists(known, context.RequestAborted))
        {
            return known;
        }

        if (!context.RequestServices.GetRequiredService<NewVisitorLimit>().Allow(context.Connection.RemoteIpAddress))
        {
            throw new NewVisitorLimitException();
        }

        var id = context.Features.Get<UnknownVisitorFeature>() is { } unknown
            ? await visitors.CreateWithId(unknown.Id, context.RequestAborted)
            : await visitors.Create(context.RequestAborted);
        await context.WriteVisitorCookie(id);
        return id;
    }

    /// <summary>Sets the cookie that identifies a visitor without an account.</summary>
    public static Task WriteVisitorCookie(this HttpContext context, Guid id)
    {
        // The identity stays unauthenticated, because only an account counts as signed in.
        var identity = new ClaimsIdentity([new Claim(ClaimTypes.NameIdentifier, id.ToString())]);
        return context.SignInAsync(new ClaimsPrincipal(identity), new AuthenticationProperties { IsPersistent = true });
    }
}
