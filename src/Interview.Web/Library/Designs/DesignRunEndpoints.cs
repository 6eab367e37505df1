using Interview.Data.Mocks;
using Interview.Mocks.Designs;
using Interview.Questions;
using Interview.Web.Simulations.Widgets;
using Microsoft.AspNetCore.Components;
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

    private static async Task<IResult> Render(string slug, RunInput input, QuestionBank bank, HttpContext context)
    {
        if (input.IsRound && bank.Mocks.FirstOrDefault(mock => mock.Slug == slug) is { Workload: not null } found)
        {
            var drawing = input.Drawing ?? "";
            var run = await WidgetEndpoints.Compute(context, () => DrawingRun.Create(bank, found, drawing));
            var dialog = DrawingRunDialog.Render(found, drawing, input.ShowsTask);
            return new RazorComponentResult<CascadingValue<DrawingRun>>(new { Value = run, ChildContent = dialog });
        }

        var view = await WidgetEndpoints.Compute(context, () => CreateView(slug, input, context)?.Run());
        if (view is null)
        {
            return RedirectToDesign(slug, bank);
        }

        return new RazorComponentResult<DesignResult>(new { View = view });
    }

    /// <summary>Redirects a run's URL to the worked design, even if the mock no longer has a run.</summary>
    private static IResult RedirectToDesign(string slug, QuestionBank bank) =>
        bank.Mocks.FirstOrDefault(mock => mock.Slug == slug) is { } found
            ? TypedResults.LocalRedirect(DesignUrls.GetPageUrl(found))
            : TypedResults.NotFound();

    private static async Task<IResult> GetFrames(string slug, RunInput input, HttpContext context)
    {
        var view = await WidgetEndpoints.Compute(context, () => CreateView(slug, input, context));
        if (view is null || view.Obstacle is not null)
        {
            return TypedResults.NotFound();
        }

        return await WidgetEndpoints.ListFrames(
            context, query => WidgetEndpoints.Compute(context, () => view.Widget.CreateFrame(query)));
    }

    private static DesignRunView? CreateView(string slug, RunInput input, HttpContext context)
    {
        var bank = context.RequestServices.GetRequiredService<QuestionBank>();
        var found = bank.Mocks.FirstOrDefault(mock => mock.Slug == slug);
        return found?.Workload is null ? null : new DesignRunView(bank, found, input.Drawing);
    }

    internal sealed record RunInput(string? Drawing, bool IsRound = false, bool ShowsTask = false);
}
