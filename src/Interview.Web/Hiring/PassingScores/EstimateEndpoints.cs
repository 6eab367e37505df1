using Interview.Data.Hiring.PassingScores;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.PassingScores;

/// <summary>The endpoints that colleagues use to set an assessment's passing score.</summary>
internal static class EstimateEndpoints
{
    /// <summary>Where members estimate, relative to the assessment's URL.</summary>
    public const string ViewPath = "/marking?view=estimates";

    public static void MapEstimates(this IEndpointRouteBuilder assessment)
    {
        assessment.MapPost("/estimates", Save);
        assessment.MapPost("/estimates/withdraw", Withdraw);
    }

    private static async Task<IResult> Save(
        Guid teamId,
        Guid assessment,
        [FromForm] string? slot,
        [FromForm] string? estimate,
        Estimates estimates,
        HttpContext context)
    {
        if (FormText.ParseInt(slot) is not { } number || FormText.ParseInt(estimate) is not { } value)
        {
            return TypedResults.NotFound();
        }

        var result = await estimates.Save(context.GetMemberId(), teamId, assessment, number, value);
        return result.RedirectOrNotFound($"/teams/{teamId}/assessments/{assessment}{ViewPath}");
    }

    private static async Task<IResult> Withdraw(
        Guid teamId, Guid assessment, Estimates estimates, HttpContext context)
    {
        var result = await estimates.Withdraw(context.GetMemberId(), teamId, assessment);
        return result.RedirectOrNotFound($"/teams/{teamId}/assessments/{assessment}{ViewPath}");
    }
}
