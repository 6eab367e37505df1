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
            context.Response.OnStarting(() => ClearIfAccepted(context));
        }

        return next(context);
    }

    /// <summary>Keeps the draft despite a redirect, for a button that doesn't use what was typed.</summary>
    public static void Keep(HttpContext context) => context.Items[KeepKey] = true;

    /// <summary>Finds the draft of the form that this request submitted, or returns null.</summary>
    public static (string Name, int Number)? FindSubmitted(HttpContext context)
    {
        var value = context.Features.Get<IFormFeature>()?.Form?[Field].ToString();
        if (value?.Split(' ', 2) is not [var digits, var name] || name.Any(char.IsControl))
        {
            return null;
        }

        if (!int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            return null;
        }

        return (name, number);
    }

    /// <summary>Clears the draft of the form that this request sent, if it has one.</summary>
    public static async Task Clear(HttpContext context)
    {
        if (context.User.GetVisitorId() is { } user && FindSubmitted(context) is { } draft)
        {
            await context.RequestServices.GetRequiredService<FormDrafts>()
                .Clear(user, draft.Name, draft.Number, CancellationToken.None);
        }
    }

    private static async Task ClearIfAccepted(HttpContext context)
    {
        if (context.Response.StatusCode == StatusCodes.Status302Found && !context.Items.ContainsKey(KeepKey))
        {
            await Clear(context);
        }
    }
}
