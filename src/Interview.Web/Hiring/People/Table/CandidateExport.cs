using System.Globalization;
using Interview.Data.Teams;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Rounds;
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

        var outcome = await log.RecordDownload(user, teamId, test ?? set ?? teamId, Download.Candidates);
        return outcome == TeamOutcome.Succeeded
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
            ("test", "Test", ForTests(round => round.Source.Title)),
            ("points", "Points", ForTests(round => RoundPoints((round as TestRound)?.Result.Points))),
            ("pointsPossible", "Points possible", ForTests(round => RoundPoints((round as TestRound)?.Result.Highest))),
            ("testResult", "Test result", ForTests(DescribeResult)),
            ("testDecision", "Test decision", ForTests(RoundText.DescribeStage)),
            ("interview", "Interview", ForInterviews(round => round.Source.Title)),
            ("recommendations", "Recommendations", ForInterviews(ListRecommendations)),
            ("interviewResult", "Interview result", ForInterviews(round => RoundText.DescribeScore(round.Interview))),
            ("interviewDecision", "Interview decision", ForInterviews(RoundText.DescribeStage)),
            ("notTold", "Not told", row => row.Rounds.Any(round => round.IsUntold) ? "yes" : "no"));

        Func<ListedCandidate, object?> ForTests(Func<CandidateRound, object?> getValue) =>
            row => Join([.. row.ListTests(query).Select(getValue)]);

        Func<ListedCandidate, object?> ForInterviews(Func<InterviewRound, object?> getValue) =>
            row => Join([.. row.ListInterviews(query).Cast<InterviewRound>().Select(getValue)]);
    }

    /// <summary>A person's rounds share a cell, in the same order in every column. One number stays a number.</summary>
    private static object? Join(List<object?> values) => values switch
    {
        [] or [""] => null,
        [var only] => only,
        _ => string.Join("; ", values.Select(value => Convert.ToString(value, CultureInfo.InvariantCulture))),
    };

    private static double? RoundPoints(double? points) => points is { } known ? Math.Round(known, 2) : null;

    private static string? DescribeResult(CandidateRound round) => round switch
    {
        InvitedRound { IsColleague: true } colleague => $"{colleague.Status} (colleague)",
        InvitedRound invited => $"{invited.Status}",
        TestRound { Result.NeedsReview: true } => "Points so far",
        TestRound { Result.Group: { } group } => ScoreScaleText.GetLabel(group),
        _ => null,
    };

    private static string ListRecommendations(InterviewRound round) =>
        string.Join(", ", round.Interview.Scorecards.Select(card => LiveInterviewText.GetLabel(card.Recommendation)));
}
