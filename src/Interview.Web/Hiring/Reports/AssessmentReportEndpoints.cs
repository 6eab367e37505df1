using Interview.Data.Hiring.Reports;

namespace Interview.Web.Hiring.Reports;

/// <summary>The endpoints for the buttons on an assessment's reports.</summary>
internal static class AssessmentReportEndpoints
{
    public static void MapAssessmentReports(this IEndpointRouteBuilder assessment)
    {
        assessment.MapPost("/share/{link:guid}/withdraw", WithdrawLink);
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
