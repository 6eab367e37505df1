using System.Globalization;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.People.Table;
using Interview.Web.Hiring.Interviewing;
using Interview.Web.Hiring.PassingScores;
using Interview.Web.Hiring.Reports;

namespace Interview.Web.Hiring.People.Table;

/// <summary>Serves the candidates table as a file: the same rows, in the same order, from all of its pages.</summary>
internal static class CandidateExport
{
    public static void MapCandidateExport(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/teams/{teamId:guid}/candidates.{format}", Export).RequireAuthorization();

    private static async Task<IResult> Export(
        Guid teamId, string format, Guid? test, Guid? set, CandidateLists lists, AuditLog log, HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        var user = context.GetMemberId();
        var url = context.Request.Query;
        var filter = CandidateQueryString.Parse(url["show"], url["q"], url["sort"], page: null);
        var query = test is null ? filter with { Set = set } : filter with { Test = test };
        if (await lists.ListPage(user, teamId, query, context.RequestAborted) is not { } list)
        {
            return TypedResults.NotFound();
        }

        var table = Build(list.AllRows, query);
        if (ResultExportEndpoints.Serialize([table], format, table) is not { } file)
        {
            return TypedResults.NotFound();
        }

        var result = await log.RecordDownload(user, teamId, test ?? set ?? teamId, Download.Candidates);
        return result is Done
            ? TypedResults.File(file.Bytes, file.Type, $"candidates.{format}")
            : TypedResults.NotFound();
    }

    private static ExportTable Build(IEnumerable<ListedCandidate> rows, CandidateQuery query)
    {
        return ExportTable.Of(
            "candidates",
            "Candidates",
            rows,
            ("name", "Name", row => row.Main.Name),
            ("email", "Email", row => row.Email),
            ("test", "Test", ForTests(stage => stage.Source.Title)),
            ("points", "Points", ForTests(stage => RoundPoints((stage as TestStage)?.Result.Points))),
            ("pointsPossible", "Points possible", ForTests(stage => RoundPoints((stage as TestStage)?.Result.Highest))),
            ("testResult", "Test result", ForTests(DescribeResult)),
            ("testDecision", "Test decision", ForTests(StageText.DescribeState)),
            ("interview", "Interview", ForInterviews(stage => stage.Source.Title)),
            ("recommendations", "Recommendations", ForInterviews(ListRecommendations)),
            ("interviewResult", "Interview result", ForInterviews(stage => StageText.DescribeScore(stage.Interview))),
            ("interviewDecision", "Interview decision", ForInterviews(StageText.DescribeState)),
            ("notTold", "Not told", row => row.Stages.Any(stage => stage.IsUntold) ? "yes" : "no"));

        Func<ListedCandidate, object?> ForTests(Func<HiringStage, object?> getValue) =>
            row => Join([.. row.ListTests(query).Select(getValue)]);

        Func<ListedCandidate, object?> ForInterviews(Func<InterviewStage, object?> getValue) =>
            row => Join([.. row.ListInterviews(query).Cast<InterviewStage>().Select(getValue)]);
    }

    /// <summary>A person's stages share a cell, in the same order in every column. One number stays a number.</summary>
    private static object? Join(List<object?> values) => values switch
    {
        [] or [""] => null,
        [var only] => only,
        _ => string.Join("; ", values.Select(value => Convert.ToString(value, CultureInfo.InvariantCulture))),
    };

    private static double? RoundPoints(double? points) => points is { } known ? Math.Round(known, 2) : null;

    private static string? DescribeResult(HiringStage stage) => stage switch
    {
        InvitedStage { IsColleague: true } colleague => $"{colleague.Status} (colleague)",
        InvitedStage invited => $"{invited.Status}",
        TestStage { Result.NeedsReview: true } => "Points so far",
        TestStage { Result.Group: { } group } => ScoreScaleText.GetLabel(group),
        _ => null,
    };

    private static string ListRecommendations(InterviewStage stage) =>
        string.Join(", ", stage.Interview.Scorecards.Select(card => LiveInterviewText.GetLabel(card.Recommendation)));
}
