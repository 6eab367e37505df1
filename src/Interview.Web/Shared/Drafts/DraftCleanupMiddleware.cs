using System.Globalization;
using Interview.Data.Drafts;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Http.Features;

namespace Interview.Web.Shared.Drafts;

/// <summary>
/// Clears the draft of an accepted form. A redirect means the form was accepted. A rendered page means it was rejected,
/// unless its handler calls <c>Clear</c>.
/// </summary>
internal sealed class DraftCleanupMiddleware(RequestDelegate next)
{
    /// <summary>The field that has the number and the name of a form's draft.</summary>
    public const string Field = "draft";

    private static readonly object KeepKey = new();

    public Task InvokeAsync(HttpContext context)
    {
        if (HttpMethods.IsPost(context.Request.Method) && context.Request.HasFormContentType)
        {
            context.Response.OnStarting(() =>
                context.Response.StatusCode == StatusCodes.Status302Found && !context.Items.ContainsKey(KeepKey)
                    ? Clear(context)
                    : Task.CompletedTask);
        }

        return next(context);
    }

    /// <summary>Keeps the draft despite a redirect, for a button that doesn't use what was typed.</summary>
    public static void Keep(HttpContext context) => context.Items[KeepKey] = true;

    /// <summary>Finds the draft of the form that this request submitted, or returns null.</summary>
    public static (string Name, int Number)? FindSubmitted(HttpContext context)
    {
        if (context.Features.Get<IFormFeature>()?.Form?[Field].ToString().Split(' ', 2) is [var first, var name]
            && int.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && !name.Any(char.IsControl))
        {
            return (name, number);
        }

        return null;
    }

    /// <summary>Clears the draft of the form that this request sent, if it has one.</summary>
    public static async Task Clear(HttpContext context)
    {
        if (context.User.GetVisitorId() is { } user && FindSubmitted(context) is var (name, number))
        {
            await context.RequestServices.GetRequiredService<FormDrafts>()
                .Clear(user, name, number, CancellationToken.None);
        }
    }
}
