using Interview.Data.Mocks;
using Interview.Mocks.Calculator;
using Interview.Web.Shared.Drafts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Interviews;

/// <summary>Works out estimates while they're typed, so that no script needs a grammar of its own.</summary>
/// <remarks>These endpoints read and store nothing, so they need neither a visitor nor a form token.</remarks>
internal static class CalculatorEndpoints
{
    public static void MapCalculator(this IEndpointRouteBuilder routes)
    {
        var group = routes.MapGroup("/mock/calculator").WithMetadata(DraftEndpoints.SizeLimit);
        group.MapPost("/estimate", PreviewEstimate);
        group.MapPost("/sheet", PreviewSheet);
    }

    /// <summary>Returns the value that the estimate will be graded by, or an empty string if it's unreadable.</summary>
    private static Ok<string> PreviewEstimate(PreviewRequest request)
    {
        var value = EstimateCalculator.Calculate(request.Text ?? "", request.Unit ?? "", request.Label ?? "");
        return TypedResults.Ok(value is null ? "" : MeasureFormatter.FormatNumber(value.Value));
    }

    private static Results<Ok<string[]>, BadRequest> PreviewSheet(PreviewRequest request) =>
        request.Text is { Length: <= MockDocuments.MaxLength } text
            ? TypedResults.Ok(SizingSheet.Calculate(text))
            : TypedResults.BadRequest();

    private sealed record PreviewRequest(string? Text, string? Unit, string? Label);
}
