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
    public static UserAction? ParseAction(string? name)
    {
        if (!Enum.TryParse<UserAction>(name, out var action))
        {
            return null;
        }

        var hasButton =
            action is UserAction.MakeOperator or UserAction.RemoveOperator or UserAction.Block or UserAction.Unblock
            or UserAction.SignOut or UserAction.Export or UserAction.Delete;
        return hasButton ? action : null;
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
        if (!await operators.IsOperator(context.User) || ParseAction(name) is not { } action)
        {
            return TypedResults.NotFound();
        }

        if (!context.User.IsSignedInRecently(time))
        {
            return TypedResults.LocalRedirect($"/account/sign-in?returnUrl={GetUrl(id)}");
        }

        if (action == UserAction.Delete && sure is null)
        {
            return TypedResults.LocalRedirect(GetUrl(id));
        }

        // A failure needs no message: the user's page shows a deletion, and has no button to lock yourself out.
        var result = await users.Apply(action, id, context.User.GetVisitorId());
        if (result is not Done)
        {
            return TypedResults.LocalRedirect(GetUrl(id));
        }

        return action == UserAction.Export
            ? DataExportEndpoints.ExportJson(context, id)
            : TypedResults.LocalRedirect($"{GetUrl(id)}?done={action}");
    }
}
