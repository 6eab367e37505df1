using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;

namespace Interview.Web.Hiring;

/// <summary>The team URLs that lead to a part of another page.</summary>
internal static class TeamRedirects
{
    public static void MapTeamRedirects(this IEndpointRouteBuilder team)
    {
        team.MapGet("/assessments/{assessment:guid}/questions", RedirectToQuestions);

        // Members' emails from data format 3 link here, to choose which emails to get.
        team.MapGet("/emails", RedirectToSettings);

        // That format's warnings about a scheduled deletion link here, to download the records.
        team.MapGet("/assessments/{assessment:guid}/records", RedirectToRecords);
    }

    private static async Task<IResult> RedirectToSettings(Guid teamId, TeamStore teams, HttpContext context)
    {
        if (await teams.Find(context.GetMemberId(), teamId) is null)
        {
            return TypedResults.NotFound();
        }

        return TypedResults.LocalRedirect($"/teams/{teamId}/settings");
    }

    private static async Task<IResult> RedirectToRecords(
        Guid teamId, Guid assessment, Assessments assessments, HttpContext context)
    {
        if (await assessments.Find(context.GetMemberId(), teamId, assessment) is null)
        {
            return TypedResults.NotFound();
        }

        return TypedResults.LocalRedirect($"/teams/{teamId}/assessments/{assessment}#records");
    }

    /// <summary>Statistics are on the set's page, except for viewers who can't open sets.</summary>
    private static async Task<IResult> RedirectToQuestions(
        Guid teamId, Guid assessment, Assessments assessments, QuestionSets sets, HttpContext context)
    {
        var user = context.GetMemberId();
        if (await assessments.Find(user, teamId, assessment) is not { } test)
        {
            return TypedResults.NotFound();
        }

        if (await sets.Find(user, teamId, test.Set) is null)
        {
            return TypedResults.LocalRedirect($"/teams/{teamId}/assessments/{assessment}/marking?view=questions");
        }

        return TypedResults.LocalRedirect($"/teams/{teamId}/sets/{test.Set}?test={assessment}");
    }
}
