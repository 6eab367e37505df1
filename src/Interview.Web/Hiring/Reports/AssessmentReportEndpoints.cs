using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Sets;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Reports;

/// <summary>The endpoints for the buttons on an assessment's reports.</summary>
internal static class AssessmentReportEndpoints
{
    public static void MapAssessmentReports(this IEndpointRouteBuilder assessment)
    {
        assessment.MapPost("/candidates/{candidate:guid}/report/delete", DeleteCandidate);
        assessment.MapPost("/questions/correct", ApplyCorrection);
        assessment.MapPost("/questions/undo", UndoCorrection);
        assessment.MapPost("/questions/replace", ReplaceQuestion);
        assessment.MapPost("/share/{link:guid}/withdraw", WithdrawLink);
    }

    private static async Task<IResult> DeleteCandidate(
        Guid teamId, Guid candidate, [FromForm] string? sure, CandidateData data, HttpContext context)
    {
        if (sure != "on")
        {
            return TypedResults.NotFound();
        }

        var outcome = await data.Delete(context.GetMemberId(), teamId, candidate);
        return outcome.RedirectOrNotFound($"/teams/{teamId}/candidates?deleted=yes");
    }

    private static async Task<IResult> ApplyCorrection(
        Guid teamId,
        Guid assessment,
        [AsParameters] CorrectionInput input,
        Corrections corrections,
        HttpContext context)
    {
        var outcome = await corrections.Apply(
            context.GetMemberId(), teamId, assessment, input.ToRequest(), input.Reason ?? "");
        return outcome.RedirectOrNotFound($"{GetAssessmentUrl(teamId, assessment)}/questions#{input.Text}");
    }

    /// <summary>Puts a replacement question in the draft of the assessment's set and redirects there.</summary>
    private static async Task<IResult> ReplaceQuestion(
        Guid teamId,
        Guid assessment,
        [FromForm] string? question,
        [FromForm] string? successor,
        Assessments assessments,
        QuestionSets sets,
        HttpContext context)
    {
        var found = await assessments.Find(context.GetMemberId(), teamId, assessment);
        if (found is null)
        {
            return TypedResults.NotFound();
        }

        var set = await sets.Find(context.GetMemberId(), teamId, found.Set);
        if (set is null || question is null || successor is null)
        {
            return TypedResults.NotFound();
        }

        var basis = new SetDraft(set.Title, set.Draft);
        var changed = basis with { Definition = set.Draft.ReplaceQuestion(question, successor) };
        var result = await sets.Merge(context.GetMemberId(), teamId, found.Set, basis, changed);
        return result.Outcome.RedirectOrNotFound($"/teams/{teamId}/sets/{found.Set}");
    }

    private static async Task<IResult> UndoCorrection(
        Guid teamId,
        Guid assessment,
        [FromForm] string? text,
        [FromForm] string? number,
        Corrections corrections,
        HttpContext context)
    {
        if (FormText.ParseInt(number) is not { } correctionNumber)
        {
            return TypedResults.NotFound();
        }

        var outcome = await corrections.Undo(
            context.GetMemberId(), teamId, assessment, text ?? "", correctionNumber);
        return outcome.RedirectOrNotFound($"{GetAssessmentUrl(teamId, assessment)}/questions#{text}");
    }

    private static async Task<IResult> WithdrawLink(
        Guid teamId, Guid assessment, Guid link, [FromForm] string? _, ReportLinks links, HttpContext context)
    {
        var outcome = await links.Withdraw(context.GetMemberId(), teamId, link);
        return outcome.RedirectOrNotFound($"{GetAssessmentUrl(teamId, assessment)}#share");
    }

    private static string GetAssessmentUrl(Guid teamId, Guid assessment) =>
        $"/teams/{teamId}/assessments/{assessment}";
}
