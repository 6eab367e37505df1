using Interview.Data.Teams.Reports;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Reports;

/// <summary>Handles the forms that earlier releases had on a candidate's report.</summary>
internal static class LegacyReportEndpoints
{
    public static void MapLegacyReports(this IEndpointRouteBuilder assessment)
    {
        assessment.MapPost("/candidates/{candidate:guid}/report/marks", SaveGrades);
        assessment.MapPost("/candidates/{candidate:guid}/report/decision", Decide);
    }

    /// <summary>Saves all of a candidate's grades.</summary>
    private static async Task<IResult> SaveGrades(
        Guid teamId,
        Guid assessment,
        Guid candidate,
        [AsParameters] LegacyGradesInput input,
        [FromForm] string? comment,
        CandidateReviews reviews,
        HttpContext context)
    {
        if (input.ToGrades() is not { } marks)
        {
            return TypedResults.NotFound();
        }

        var outcome = await reviews.Submit(
            context.GetMemberId(), teamId, candidate, marks, FormText.NormalizeLines(comment));
        return outcome.RedirectOrNotFound(
            $"/teams/{teamId}/assessments/{assessment}/candidates/{candidate}/report", comment);
    }

    /// <summary><see cref="DecisionCard"/> now handles its own posts.</summary>
    private static async Task<IResult> Decide(
        Guid teamId,
        Guid assessment,
        Guid candidate,
        [FromForm] string? decision,
        [FromForm] string? reason,
        CandidateDecisions decisions,
        HttpContext context)
    {
        if (FormText.ParseEnum<Decision>(decision) is not { } chosen)
        {
            return TypedResults.NotFound();
        }

        var outcome = await decisions.Decide(
            context.GetMemberId(), teamId, candidate, chosen, FormText.NormalizeLines(reason));
        return outcome.RedirectOrNotFound(
            $"/teams/{teamId}/assessments/{assessment}/candidates/{candidate}/report", reason);
    }
}
