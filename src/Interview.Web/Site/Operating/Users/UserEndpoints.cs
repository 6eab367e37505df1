using Interview.Data.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Visitors;
using Interview.Web.Site.PersonalData;

namespace Interview.Web.Site.Operating.Users;

/// <summary>The endpoint that downloads a user's data. It's a POST, because each export is logged.</summary>
internal static class UserEndpoints
{
    public const string ListUrl = "/operating/users";

    public static void MapUsers(this IEndpointRouteBuilder routes) =>
        routes.MapPost(ListUrl + "/{id:guid}/export", Export);

    /// <summary>The URL of a user's page.</summary>
    public static string GetUrl(Guid account) => $"{ListUrl}/{account}";

    private static async Task<IResult> Export(
        Guid id, OperatorAuthorizer operators, UserOperations users, TimeProvider time, HttpContext context)
    {
        if (!await operators.IsOperator(context.User))
        {
            return TypedResults.NotFound();
        }

        if (!context.User.IsSignedInRecently(time))
        {
            return TypedResults.LocalRedirect($"/account/sign-in?returnUrl={GetUrl(id)}");
        }

        // It fails only if the user is deleted, which their page says.
        var result = await users.Apply(UserAction.Export, id, context.User.GetVisitorId());
        return result is Done ? DataExportEndpoints.ExportJson(context, id) : TypedResults.LocalRedirect(GetUrl(id));
    }
}
