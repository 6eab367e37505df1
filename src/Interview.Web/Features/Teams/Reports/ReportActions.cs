using System.Globalization;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Reports;

namespace Interview.Web.Features.Teams.Reports;

/// <summary>The buttons on the reports of an assessment.</summary>
internal static class ReportActions
{
    public static void MapReportActions(this IEndpointRouteBuilder assessment)
    {
        assessment.MapPost("/candidates/{candidate:guid}/report/marks", Mark);
        assessment.MapPost("/candidates/{candidate:guid}/report/decision", Decide);
        assessment.MapPost("/candidates/{candidate:guid}/report/delete", Delete);
        assessment.MapPost("/questions/correct", Correct);
        assessment.MapPost("/questions/undo", Undo);
        assessment.MapPost("/share/{link:guid}/withdraw", Withdraw);
    }

    private static async Task<IResult> Mark(
        Guid organization,
        Guid assessment,
        Guid candidate,
        IFormCollection form,
        CandidateReviews reviews,
        HttpContext context)
    {
        var comment = form["comment"].ToString().ReplaceLineEndings("\n").Trim();
        var isDone = Marks(form) is { } marks
            && await reviews.Mark(context.Member(), organization, candidate, marks, comment);
        return isDone.Then($"{Address(organization, assessment)}/candidates/{candidate}/report");
    }

    private static async Task<IResult> Decide(
        Guid organization,
        Guid assessment,
        Guid candidate,
        IFormCollection form,
        CandidateDecisions decisions,
        HttpContext context)
    {
        var reason = form["reason"].ToString().ReplaceLineEndings("\n").Trim();
        var isDone = Enum.TryParse<Decision>(form["decision"], out var decision)
            && await decisions.Decide(context.Member(), organization, candidate, decision, reason);
        return isDone.Then($"{Address(organization, assessment)}/candidates/{candidate}/report");
    }

    private static async Task<IResult> Delete(
        Guid organization,
        Guid assessment,
        Guid candidate,
        IFormCollection form,
        CandidateData data,
        HttpContext context)
    {
        var isDone = form["sure"] == "on" && await data.Delete(context.Member(), organization, candidate);
        return isDone.Then(Address(organization, assessment));
    }

    private static async Task<IResult> Correct(
        Guid organization, Guid assessment, IFormCollection form, Corrections corrections, HttpContext context)
    {
        var request = new CorrectionRequest($"{form["text"]}", $"{form["by"]}") { Same = SameParts.Read(form["same"]) };
        var isDone = await corrections.Apply(context.Member(), organization, assessment, request, $"{form["reason"]}");
        return isDone.Then($"{Address(organization, assessment)}/questions#{request.ContentHash}");
    }

    private static async Task<IResult> Undo(
        Guid organization, Guid assessment, IFormCollection form, Corrections corrections, HttpContext context)
    {
        var text = form["text"].ToString();
        var isDone = Number(form["number"]) is { } number
            && await corrections.Undo(context.Member(), organization, assessment, text, number);
        return isDone.Then($"{Address(organization, assessment)}/questions#{text}");
    }

    private static async Task<IResult> Withdraw(
        Guid organization, Guid assessment, Guid link, IFormCollection _, ReportLinks links, HttpContext context)
    {
        var isDone = await links.Withdraw(context.Member(), organization, link);
        return isDone.Then($"{Address(organization, assessment)}/share");
    }

    private static string Address(Guid organization, Guid assessment) =>
        $"/teams/{organization}/assessments/{assessment}";

    /// <summary>The marks of a form; none where the member only reads, and null where it can't be read.</summary>
    private static List<ReviewMark>? Marks(IFormCollection form)
    {
        var marks = new List<ReviewMark>();
        foreach (var text in form["reads"] == "on" ? default : form["place"])
        {
            var found = form[$"found-{text}"].Select(Number).ToList();
            if (Number(text) is not { } place || found.Contains(null))
            {
                return null;
            }

            marks.Add(new ReviewMark(place, [.. found.OfType<int>()]));
        }

        return marks;
    }

    private static int? Number(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
