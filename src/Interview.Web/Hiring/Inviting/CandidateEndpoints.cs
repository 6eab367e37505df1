using Interview.Data.Hiring.Assessing;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Idempotent endpoints that reopen an attempt or close a public link.</summary>
internal static class CandidateEndpoints
{
    private const int InvalidMinutes = -1;

    public static void MapCandidates(this IEndpointRouteBuilder team)
    {
        team.MapPost("/assessments/{assessment:guid}/candidates/{candidate:guid}/report/reopen", Reopen);
        team.MapPost("/assessments/{assessment:guid}/candidates/close", ClosePublicLink);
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
        var result = await candidates.Reopen(context.GetMemberId(), teamId, candidate, reopenedMinutes);
        return result.RedirectOrNotFound(
            $"/teams/{teamId}/assessments/{assessment}/candidates/{candidate}/report#reopen-heading");
    }

    private static async Task<IResult> ClosePublicLink(
        Guid teamId, Guid assessment, Assessments assessments, HttpContext context)
    {
        var result = await assessments.RevokePublicLink(context.GetMemberId(), teamId, assessment);
        return result.RedirectOrNotFound($"/teams/{teamId}/assessments/{assessment}/invite");
    }
}
