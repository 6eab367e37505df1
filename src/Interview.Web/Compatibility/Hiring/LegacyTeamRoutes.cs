using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Sets;
using Interview.Web.Hiring.PassingScores;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Web.Hiring;

/// <summary>Redirects earlier releases' team pages, and the forms on those that may still be open.</summary>
internal static class LegacyTeamRoutes
{
    public static void MapLegacyRoutes(this IEndpointRouteBuilder team)
    {
        team.MapMoved("/emails", "/settings");
        team.MapMoved("/trackers", "/integrations");
        team.MapMoved("/keys", (form, _) => form is "withdraw" ? "/keys/withdraw" : "/integrations");
        team.MapMoved("/webhooks", (form, _) => form is "remove" or "again" ? $"/webhooks/{form}" : "/integrations");
        team.MapMoved("/members/{member:guid}", "");
        team.MapMoved(
            "/sets/{set:guid}/changes", (_, query) => query.ContainsKey("from") ? "#changes" : "?from=1#changes");

        var assessment = team.MapGroup("/assessments/{assessment:guid}");
        assessment.MapMethods("/questions", [HttpMethods.Get, HttpMethods.Post], RedirectToQuestions);
        assessment.MapMethods("/questions/rescore", [HttpMethods.Get, HttpMethods.Post], RedirectToQuestions);
        assessment.MapMoved("/share", "#share");
        assessment.MapMoved("/records", "#records");
        assessment.MapMoved("/line", EstimateEndpoints.ViewPath);
        assessment.MapMoved("/estimate", EstimateEndpoints.ViewPath);
        assessment.MapMoved("/candidates", (form, query) => form switch
        {
            "withdraw" or "close" => $"/candidates/{form}",
            "invite" or "open" => "/invite",
            null when query.ContainsKey("colleagues") => "/invite",
            _ => "",
        });
    }

    private static void MapMoved(this IEndpointRouteBuilder routes, string pattern, string target) =>
        routes.MapMoved(pattern, (_, _) => target);

    /// <summary>Redirects a member's GET and POST requests, keeping the query.</summary>
    /// <param name="routes">The routes of a team.</param>
    /// <param name="pattern">The old route.</param>
    /// <param name="getTarget">Gets what replaces the last segment, from the posted form's name and the query.</param>
    private static void MapMoved(
        this IEndpointRouteBuilder routes, string pattern, Func<string?, IQueryCollection, string> getTarget) =>
        routes.MapMethods(
            pattern,
            [HttpMethods.Get, HttpMethods.Post],
            async (Guid teamId, TeamStore teams, Assessments assessments, HttpRequest request) =>
            {
                var user = request.HttpContext.GetMemberId();
                var cancel = request.HttpContext.RequestAborted;
                var hasAccess = Guid.TryParse(request.RouteValues["assessment"] as string, out var assessment)
                    ? await assessments.Find(user, teamId, assessment, cancel) is not null
                    : await teams.Find(user, teamId, cancel) is not null;
                if (!hasAccess)
                {
                    return Results.NotFound();
                }

                var form = request.HasFormContentType ? await request.ReadFormAsync(cancel) : FormCollection.Empty;
                var path = request.Path.Value!.TrimEnd('/');
                var parentPath = path[..path.LastIndexOf('/')];
                var formName = form["_handler"]; // Blazor posts a form's name in this field
                var target = parentPath + getTarget(formName, request.Query);
                return Results.LocalRedirect(
                    QueryHelpers.AddQueryString(target, request.Query),
                    preserveMethod: HttpMethods.IsPost(request.Method));
            });

    /// <summary>Statistics are on the set's page, except for viewers who can't open sets.</summary>
    private static async Task<IResult> RedirectToQuestions(
        Guid teamId, Guid assessment, Assessments assessments, QuestionSets sets, HttpRequest request)
    {
        var user = request.HttpContext.GetMemberId();
        if (await assessments.Find(user, teamId, assessment) is not { } test)
        {
            return Results.NotFound();
        }

        var gradingUrl = $"/teams/{teamId}/assessments/{assessment}/marking";
        if (request.Query["view"] == "estimates")
        {
            return Results.LocalRedirect(QueryHelpers.AddQueryString(gradingUrl, request.Query));
        }

        if (await sets.Find(user, teamId, test.Set) is null)
        {
            return Results.LocalRedirect($"{gradingUrl}?view=questions");
        }

        var setUrl = $"/teams/{teamId}/sets/{test.Set}?test={assessment}";
        var question = KeyValuePair.Create("question", request.Query["text"]);
        return Results.LocalRedirect(QueryHelpers.AddQueryString(setUrl, [question, .. request.Query]));
    }
}
