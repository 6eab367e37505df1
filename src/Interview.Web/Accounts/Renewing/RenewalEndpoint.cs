using System.Net;
using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.Providers;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Accounts.Renewing;

/// <summary>Sends a browser to the company's provider to renew its sign-in.</summary>
internal static class RenewalEndpoint
{
    public const string Url = "/account/renew";

    public static void Map(IEndpointRouteBuilder routes) => routes.MapGet(Url, Start);

    private static async Task<IResult> Start(
        string? returnUrl,
        CompanyRenewal renewal,
        [FromServices] IEnumerable<ProviderSettings> providers,
        ProviderFailureLog failures,
        TimeProvider time,
        HttpContext context)
    {
        var next = LocalUrl.GetOrDefault(returnUrl, "/");
        var now = time.GetUtcNow();
        context.Response.Headers.CacheControl = "no-store";

        // This comes first: another node may take the sign-in for due for one more minute, and would send it back here.
        RenewalAttemptCookie.Write(context, now);
        if (context.Features.Get<CompanySession>() is not { } session || now < session.DueAt)
        {
            return TypedResults.LocalRedirect(next);
        }

        var request = CompanyRenewal.CreateRequest(session, next);
        if (await renewal.FindProvider(session) is not { } name)
        {
            return TypedResults.LocalRedirect(await renewal.End(request));
        }

        var provider = providers.Single(settings => settings.Name == name);
        if (!await ProviderEndpoints.TryChallenge(provider, request, failures, context))
        {
            return TypedResults.LocalRedirect(await renewal.Postpone(request));
        }

        var mayFollowForm = context.Request.Headers["Sec-Fetch-Site"] == "same-origin";
        return mayFollowForm ? ReplaceRedirect(context.Response) : TypedResults.Empty;
    }

    /// <summary>
    /// Our content security policy stops a form's redirects at another site, so an empty page leads there instead.
    /// </summary>
    private static ContentHttpResult ReplaceRedirect(HttpResponse response)
    {
        var url = response.Headers.Location.ToString();
        response.Headers.Remove("Location");
        response.Headers["Refresh"] = $"0; url={url}";
        var html = $"""
            <!DOCTYPE html><html lang="en"><meta name="color-scheme" content="light dark"><title>Signing in</title>
            <a href="{WebUtility.HtmlEncode(url)}">Continue</a></html>
            """;
        return TypedResults.Text(html, "text/html; charset=utf-8", statusCode: StatusCodes.Status200OK);
    }
}
