using Interview.Web.Shared;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.InterviewDay;

/// <summary>Previews the questions of a debrief while the learner types them.</summary>
internal static class DebriefPreviewEndpoints
{
    public static void MapDebriefPreview(this IEndpointRouteBuilder routes) =>
        routes.MapPost($"{CheatSheet.DebriefUrl}/preview", Preview);

    private static RazorComponentResult Preview([FromForm] string? asked, DebriefQuestions questions)
    {
        var text = FormText.NormalizeLines(asked);
        var lines = text.Length > DebriefQuestions.MaxTextLength ? [] : DebriefQuestions.ParseLines(text);
        var previews = lines.Take(DebriefQuestions.MaxLines)
            .Select(line => (line, questions.DescribeNearest(line)))
            .ToList();
        return new(typeof(DebriefQuestionPreview), new { Lines = previews });
    }
}
