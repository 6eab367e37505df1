using Interview.Data.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Visitors;
using Interview.Web.Site.PersonalData;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Site.Operating.Users;

/// <summary>Endpoints for the buttons on a user's page.</summary>
internal static class UserEndpoints
{
    public const string ListUrl = "/operating/users";

    public static void MapUsers(this IEndpointRouteBuilder routes) =>
        routes.MapPost(ListUrl + "/{id:guid}/act", ApplyAction);

    /// <summary>The URL of a user's page.</summary>
    public static string GetUrl(Guid account) => $"{ListUrl}/{account}";

    /// <summary>The action that a form names, or null if it has no button.</summary>
    public static UserAct? ParseAction(string? name)
    {
        if (!Enum.TryParse<UserAct>(name, out var act))
        {
            return null;
        }

        var hasButton = act is UserAct.MakeOperator or UserAct.RemoveOperator or UserAct.Block or UserAct.Unblock
            or UserAct.SignOut or UserAct.Export or UserAct.Delete;
        return hasButton ? act : null;
    }

    private static async Task<IResult> ApplyAction(
        Guid id,
        [FromForm(Name = "act")] string? name,
        [FromForm] string? sure,
        OperatorAuthorizer operators,
        UserOperations users,
        TimeProvider time,
        HttpContext context)
    {
        if (!await operators.IsOperator(context.User) || ParseAction(name) is not { } act)
        {
            return TypedResults.NotFound();
        }

        if (!context.User.IsSignedInRecently(time))
        {
            return TypedResults.LocalRedirect($"/account/sign-in?returnUrl={GetUrl(id)}");
        }

        if (act == UserAct.Delete && sure is null)
        {
            return TypedResults.LocalRedirect(GetUrl(id));
        }

        // A failure needs no message: the user's page shows a deletion, and has no button to lock yourself out.
        var outcome = await users.Apply(act, id, context.User.GetVisitorId());
        if (outcome != AccountOutcome.Succeeded)
        {
            return TypedResults.LocalRedirect(GetUrl(id));
        }

        return act == UserAct.Export
            ? DataExportEndpoints.ExportJson(context, id)
            : TypedResults.LocalRedirect($"{GetUrl(id)}?done={act}");
    }
}
