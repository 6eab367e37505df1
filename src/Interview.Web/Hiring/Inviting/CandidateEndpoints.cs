using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Idempotent endpoints that withdraw an invitation, reopen an attempt, or close a public link.</summary>
internal static class CandidateEndpoints
{
    private const int InvalidMinutes = -1;

    public static void MapCandidates(this IEndpointRouteBuilder team)
    {
        team.MapPost("/assessments/{assessment:guid}/candidates/withdraw", Withdraw);
        team.MapPost("/assessments/{assessment:guid}/candidates/{candidate:guid}/report/reopen", Reopen);
        team.MapPost("/assessments/{assessment:guid}/candidates/close", ClosePublicLink);
    }

    private static async Task<IResult> Withdraw(
        Guid teamId, Guid assessment, [FromForm] string? candidate, Candidates candidates, HttpContext context)
    {
        if (!Guid.TryParse(candidate, out var id))
        {
            return TypedResults.NotFound();
        }

        var outcome = await candidates.Withdraw(context.GetMemberId(), teamId, id);
        var query = QueryString.Create(context.Request.Query.Where(parameter => parameter.Key != "problem"));
        if (outcome != TeamOutcome.Succeeded)
        {
            query = query.Add("problem", $"{outcome}");
        }

        return TypedResults.LocalRedirect($"/teams/{teamId}/assessments/{assessment}{query}#invited");
    }

    private static async Task<IResult> Reopen(
        Guid teamId,
        Guid assessment,
        Guid candidate,
        [FromForm] string? minutes,
        Candidates candidates,
        HttpContext context)
    {
        var reopenedMinutes = FormText.ParseInt(minutes) ?? InvalidMinutes;
        var outcome = await candidates.Reopen(context.GetMemberId(), teamId, candidate, reopenedMinutes);
        var list = $"/teams/{teamId}/assessments/{assessment}";
        var report = $"{list}/candidates/{candidate}/report";
        return outcome switch
        {
            TeamOutcome.NotFound => TypedResults.NotFound(),
            TeamOutcome.Succeeded => TypedResults.LocalRedirect($"{report}#reopen-heading"),
            TeamOutcome.InvalidMinutes or TeamOutcome.AlreadyDecided =>
                TypedResults.LocalRedirect($"{report}?problem={outcome}#reopen-heading"),

            // The report, or its form, is gone.
            _ => TypedResults.LocalRedirect($"{list}?problem={outcome}#invited"),
        };
    }

    private static async Task<IResult> ClosePublicLink(
        Guid teamId, Guid assessment, Assessments assessments, HttpContext context)
    {
        var outcome = await assessments.RevokePublicLink(context.GetMemberId(), teamId, assessment);
        return outcome.RedirectOrNotFound($"/teams/{teamId}/assessments/{assessment}/invite");
    }
}
