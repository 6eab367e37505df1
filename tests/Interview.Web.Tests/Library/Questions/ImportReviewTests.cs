using System.Text;
using Bunit;
using Interview.Web.Library.Questions.Imports;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor.Services;

namespace Interview.Web.Tests.Library.Questions;

[Collection(nameof(SharedSmallApps))]
public sealed class ImportReviewTests(SmallApp app)
{
    private readonly Guid _owner = Guid.NewGuid();
    private readonly Guid _id = Guid.NewGuid();

    private OwnQuestionImporter Importer => app.Services.GetRequiredService<OwnQuestionImporter>();

    [Fact]
    public async Task An_ambiguous_key_is_pointed_out_and_can_be_changed()
    {
        await using var context = new BunitContext();
        var review = await Render(context, "Question,A,B,Answer\nWhich expires?,Mutex,Lease,1");
        Assert.Contains("0 is the first option", review.Find(".callout").TextContent, StringComparison.Ordinal);

        await review.Find("[name=key]").ChangeAsync(new ChangeEventArgs { Value = "ZeroBased" });

        Assert.Equal("Lease", review.Find("[data-right]").TextContent.Trim());
        Assert.Equal("Lease", Importer.FindPreview(_owner, _id)!.Questions[0].RightAnswer.Plain);
        Assert.Empty(review.FindAll(".callout"));
    }

    [Fact]
    public async Task A_missing_answer_column_is_asked_for()
    {
        await using var context = new BunitContext();
        var review = await Render(context, "Question,Topic,Ours\nWhat is a lease?,Locks,A lock");
        Assert.Contains("No answer column", review.Find(".callout").TextContent, StringComparison.Ordinal);

        await review.Find("li:last-child [name=roles]").ChangeAsync(new ChangeEventArgs { Value = "Answer" });

        Assert.Equal("1 question found", review.Find("h1").TextContent);
        Assert.False(review.Find(".primary").HasAttribute("disabled"));
    }

    [Fact]
    public async Task The_preview_stays_open_for_a_question_that_is_held_back()
    {
        var browser = app.CreateClient();
        var preview = await browser.Previews("1. Which port is SSH?\na) 22\nb) 23\n2. What is BGP?\nAnswer: Routing.");

        using var saved = await browser.Submit(preview, "main form");

        Assert.Equal(preview, saved.Target());
        Assert.Contains("SSH", Assert.Single(
            (await browser.Page(preview)).QuerySelectorAll(".import-card")).TextContent, StringComparison.Ordinal);
        Assert.Single((await browser.Page("/questions?kept=mine")).OwnQuestions());
    }

    private async Task<IRenderedComponent<ImportReview>> Render(BunitContext context, string table)
    {
        var file = new ImportFile("quiz.csv", Encoding.UTF8.GetBytes(table), Team: null);
        Importer.CachePreview(_owner, _id, await Importer.QueueRead($"{_owner}", file, CancellationToken.None));
        context.Services.AddMudServices().AddSingleton(Importer);
        context.Services.AddFallbackServiceProvider(app.Services);
        context.JSInterop.Mode = JSRuntimeMode.Loose;
        context.SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        return context.Render<ImportReview>(parameters => parameters
            .Add(review => review.Owner, _owner)
            .Add(review => review.PreviewId, _id)
            .Add(review => review.Url, "/questions/import"));
    }
}
