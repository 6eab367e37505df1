using Interview.Web.Shared.Errors;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Hiring;

/// <summary>Extension methods for the endpoints behind the buttons on team pages.</summary>
internal static class TeamEndpointExtensions
{
    /// <summary>The current user's ID. Only users with an account get this far.</summary>
    public static Guid GetMemberId(this HttpContext context) => context.User.GetVisitorId()!.Value;

    /// <summary>Redirects to the page that shows the change, or returns 404 with the reason for a refusal.</summary>
    public static IResult RedirectOrNotFound(this Result<Done> result, string address) => result switch
    {
        Done => TypedResults.LocalRedirect(address),
        Refusal refusal => refusal.ToNotFound(),
    };

    /// <summary>Returns 404 with the reason, unless the caller may not know that the target exists.</summary>
    public static IResult ToNotFound(this Refusal refusal) =>
        refusal is Refusal.NotFound ? TypedResults.NotFound() : new RefusalResult(refusal.Message);
}
