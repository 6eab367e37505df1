using Interview.Data.Mocks;
using Interview.Mocks.Designs;
using Interview.Questions;
using Interview.Web.Simulations.Widgets;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Library.Designs;

/// <summary>Runs a posted drawing, or the worked design. Nothing is stored, so there's no request to forge.</summary>
internal static class DesignRunEndpoints
{
    /// <summary>A character of a drawing takes up to four bytes.</summary>
    private const int MaxBytes = 4 * MockDocuments.MaxLength;

    public static void MapDesignRuns(this IEndpointRouteBuilder routes)
    {
        var group = routes.MapGroup("/designs/{slug}").DisableAntiforgery().ExcludeFromDescription()
            .WithMetadata(new RequestSizeLimitAttribute(MaxBytes));
        group.MapGet("/run", RedirectToDesign);
        group.MapPost("/run", Render);
        group.MapPost("/run/frames", GetFrames);
    }

    private static async Task<IResult> Render(
        string slug, SetupStep? step, RunInput input, QuestionBank bank, HttpContext context)
    {
        if (await WidgetEndpoints.Compute(context, () => CreateView(slug, input, context)?.Open(step)) is not { } view)
        {
            return RedirectToDesign(slug, bank);
        }

        var component = view.Step == SetupStep.Result ? typeof(DesignResult) : typeof(DesignSetup);
        return new RazorComponentResult(component, new { View = view });
    }

    /// <summary>The run's URL leads to the worked design, also for a mock that no longer has a run.</summary>
    private static IResult RedirectToDesign(string slug, QuestionBank bank) =>
        bank.Mocks.FirstOrDefault(mock => mock.Slug == slug) is { } found
            ? TypedResults.LocalRedirect(DesignUrls.GetPageUrl(found))
            : TypedResults.NotFound();

    private static async Task<IResult> GetFrames(string slug, RunInput input, HttpContext context)
    {
        if (await WidgetEndpoints.Compute(context, () => CreateView(slug, input, context))
            is { Drawn: null or { Obstacle: null } } view)
        {
            return await WidgetEndpoints.ListFrames(
                context, query => WidgetEndpoints.Compute(context, () => view.Widget.CreateFrame(query)));
        }

        return TypedResults.NotFound();
    }

    private static DesignRunView? CreateView(string slug, RunInput input, HttpContext context)
    {
        var bank = context.RequestServices.GetRequiredService<QuestionBank>();
        return bank.Mocks.FirstOrDefault(mock => mock.Slug == slug) is { Workload: not null } found
            ? new DesignRunView(bank, found, input.Drawing)
            : null;
    }

    internal sealed record RunInput(string? Drawing);
}
