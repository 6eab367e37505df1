using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Reports;

/// <summary>The endpoints for the buttons on an assessment's reports.</summary>
internal static class AssessmentReportEndpoints
{
    public static void MapAssessmentReports(this IEndpointRouteBuilder assessment)
    {
        assessment.MapPost("/candidates/{candidate:guid}/report/delete", DeleteCandidate);
        assessment.MapPost("/share/{link:guid}/withdraw", WithdrawLink);
    }

    private static async Task<IResult> DeleteCandidate(
        Guid teamId, Guid candidate, [FromForm] string? sure, CandidateData data, HttpContext context)
    {
        if (sure != "on")
        {
            return TypedResults.NotFound();
        }

        var result = await data.Delete(context.GetMemberId(), teamId, candidate);
        return result.RedirectOrNotFound($"/teams/{teamId}/candidates?deleted=yes");
    }

    private static async Task<IResult> WithdrawLink(
        Guid teamId, Guid assessment, Guid link, ReportLinks links, HttpContext context)
    {
        var result = await links.Withdraw(context.GetMemberId(), teamId, link);
        return result.RedirectOrNotFound($"{GetAssessmentUrl(teamId, assessment)}#share");
    }

    private static string GetAssessmentUrl(Guid teamId, Guid assessment) =>
        $"/teams/{teamId}/assessments/{assessment}";
}
