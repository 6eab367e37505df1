using Interview.Data.Hiring;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Reports;
using Interview.Web.Shared;
using Interview.Web.Shared.Errors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Grading;

/// <summary>The endpoints for grading answers and assigning graders.</summary>
internal static class GradingEndpoints
{
    public static void MapGrading(this IEndpointRouteBuilder assessment)
    {
        assessment.MapPost("/marks", SaveGrade);
        assessment.MapPost("/markers", SetGrader);
        assessment.MapPost("/reviewers", SetReviewers);
    }

    private static async Task<IResult> SaveGrade(
        Guid teamId, Guid assessment, [AsParameters] GradeInput input, BlindGrading grading, HttpContext context)
    {
        if (!Guid.TryParse(input.Attempt, out var attempt) || input.ToGrade() is not { } grade)
        {
            return TypedResults.NotFound();
        }

        if (grade.Comment?.Length > RubricGrade.MaxCommentLength)
        {
            var refusal = new TeamRefusal.CommentTooLong(RubricGrade.MaxCommentLength);
            return new RefusalResult(refusal.Message, grade.Comment);
        }

        var next =
            $"{GetAssessmentUrl(teamId, assessment)}/mark?question={Uri.EscapeDataString(input.Question ?? "")}";
        var result = await grading.SaveGrade(context.GetMemberId(), teamId, assessment, attempt, grade);
        if (result is TeamRefusal.GradeNotNeeded or TeamRefusal.InvalidGrades)
        {
            return TypedResults.LocalRedirect($"{next}&late=yes");
        }

        return result.RedirectOrNotFound(next);
    }

    private static async Task<IResult> SetGrader(
        Guid teamId,
        Guid assessment,
        [FromForm] string? member,
        [FromForm(Name = "marks")] string? grades,
        GradingTeams teams,
        HttpContext context)
    {
        if (!Guid.TryParse(member, out var grader))
        {
            return TypedResults.NotFound();
        }

        var result = await teams.SetGrader(context.GetMemberId(), teamId, assessment, grader, grades == "on");
        return result.RedirectOrNotFound($"{GetAssessmentUrl(teamId, assessment)}/marking");
    }

    private static async Task<IResult> SetReviewers(
        Guid teamId, Guid assessment, [FromForm] string? reviewers, GradingTeams teams, HttpContext context)
    {
        if (reviewers is not ("1" or "2"))
        {
            return TypedResults.NotFound();
        }

        var result = await teams.SetOneReviewer(context.GetMemberId(), teamId, assessment, reviewers == "1");
        return result.RedirectOrNotFound($"{GetAssessmentUrl(teamId, assessment)}/marking");
    }

    private static string GetAssessmentUrl(Guid teamId, Guid assessment) =>
        $"/teams/{teamId}/assessments/{assessment}";

    /// <summary>A grade as posted by <c>GradingForm</c>.</summary>
    internal sealed class GradeInput
    {
        [FromForm]
        public string? Attempt { get; init; }

        [FromForm]
        public string? Place { get; init; }

        [FromForm]
        public string? Question { get; init; }

        [FromForm]
        public required string[] Found { get; init; }

        [FromForm]
        public string? Comment { get; init; }

        /// <summary>The grade, or null if the input is invalid.</summary>
        public RubricGrade? ToGrade()
        {
            var found = Found.Select(FormText.ParseInt).ToList();
            if (FormText.ParseInt(Place) is not { } index || found.Contains(null))
            {
                return null;
            }

            var comment = FormText.NormalizeLines(Comment);
            return new RubricGrade(index, [.. found.OfType<int>()]) { Comment = comment.Length > 0 ? comment : null };
        }
    }
}
