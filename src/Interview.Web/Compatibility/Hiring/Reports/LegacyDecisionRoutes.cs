using Interview.Data.Teams;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Messages;
using Interview.Data.Teams.Reports;
using Interview.Web.Hiring.People;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Http.Extensions;

namespace Interview.Web.Hiring.Deciding;

/// <summary>Leads from the pages on which earlier releases sent decisions to those who are still to be told.</summary>
internal static class LegacyDecisionRoutes
{
    public static void MapLegacyDecisions(this IEndpointRouteBuilder team)
    {
        foreach (var pattern in (string[])["/assessments/{assessment:guid}/decisions", "/sets/{set:guid}/decisions"])
        {
            team.MapGet(pattern, Redirect);
            team.MapPost(pattern, Send);
        }
    }

    private static async Task<IResult> Redirect(Guid teamId, TeamStore teams, HttpRequest request)
    {
        if ((await teams.Find(request.HttpContext.GetMemberId(), teamId))?.Role.Allows(TeamRight.Curate) != true)
        {
            return TypedResults.NotFound();
        }

        var ranking = request.RouteValues["set"] is { } set
            ? $"sets/{set}/interviews"
            : $"assessments/{request.RouteValues["assessment"]}";
        var query = request.QueryString.Add("show", CandidateUrls.Untold);
        return TypedResults.LocalRedirect($"/teams/{teamId}/{ranking}{query}");
    }

    /// <summary>Some releases had a form for each decision, named after it, and others one for both.</summary>
    private static async Task<IResult> Send(
        Guid teamId, IFormCollection form, DecisionEmails emails, TeamStore teams, HttpRequest request)
    {
        var user = request.HttpContext.GetMemberId();
        foreach (var decision in (Decision[])[Decision.Advance, Decision.Decline])
        {
            var isOwnForm = form["_handler"] == $"{decision}";
            var message = FormText.NormalizeLines(form[isOwnForm ? "message" : $"{decision}Message"]);
            var ids = FormText.ParseIds(form[isOwnForm ? "candidate" : $"{decision}"]);
            var letter = new DecisionMailing(decision, message, ids) { SavesAsTemplate = form.ContainsKey("keep") };
            var sent = ids.Count == 0 ? 0 : await emails.Send(user, teamId, letter, request.GetEncodedUrl());
            if (!sent.Succeeded)
            {
                return sent.Outcome.RedirectOrNotFound(request.Path, message);
            }
        }

        return await Redirect(teamId, teams, request);
    }
}
