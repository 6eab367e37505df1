using Bunit;
using Interview.Questions;
using Interview.Web.Accounts.Access;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Interview.Web.Shared.Scheduling;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor.Services;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class ItemEditorTests : BunitContext, IClassFixture<SmallApp>
{
    public ItemEditorTests(SmallApp app)
    {
        AddAuthorization();
        Services.AddSingleton(app.Services.GetRequiredService<ItemValidator>())
            .AddSingleton(app.Services.GetRequiredService<QuestionBank>())
            .AddSingleton(app.Services.GetRequiredService<ComputationScheduler>())
            .AddScoped<CircuitTeamAccess>()
            .AddMudServices();
        JSInterop.Mode = JSRuntimeMode.Loose;
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
    }

    [Fact]
    public async Task The_form_and_the_Markdown_follow_each_other_and_keep_what_has_no_field()
    {
        var editor = Open($"{ItemText.Example}\n## Hints\n\n1. Think of retries.\n");

        await Type(editor, "title", "Kafka: lag");
        await SelectTab(editor, 1);
        var text = editor.Find("#item-text").GetAttribute("value")!;
        Assert.Contains("title: 'Kafka: lag'", text, StringComparison.Ordinal);
        Assert.Contains("1. Think of retries.", text, StringComparison.Ordinal);

        await Type(editor, "text", text.Replace("level: 3", "level: 5", StringComparison.Ordinal));
        await SelectTab(editor, 0);
        Assert.Equal("5", editor.Find("[name=level]").GetAttribute("value"));
        Assert.Equal("Kafka: lag", editor.Find("[aria-label=Preview] h2").TextContent);
    }

    [Fact]
    public void The_preview_shows_the_rubric()
    {
        var editor = Open("Why?\n## Model answer\nBecause.\n## Rubric\n- Retries\n- Timeouts");

        Assert.Equal(["Retries", "Timeouts"], editor.FindAll(".preview-rubric li").Select(point => point.TextContent));
    }

    private static Task Type(IRenderedComponent<ItemEditor> editor, string field, string value) =>
        editor.InvokeAsync(() => editor.Find($"[name={field}]").InputAsync(new() { Value = value }));

    private static async Task SelectTab(IRenderedComponent<ItemEditor> editor, int index)
    {
        await editor.InvokeAsync(() => editor.FindAll("[role=tab]")[index].ClickAsync(new()));
        editor.WaitForElement(index == 0 ? "[name=title]" : "#item-text");
    }

    private IRenderedComponent<ItemEditor> Open(string text)
    {
        var editor = Render<ItemEditor>(parameters => parameters
            .Add(component => component.QuestionId, ItemIds.ToId($"{Guid.NewGuid():n}"))
            .Add(component => component.Text, text));
        editor.WaitForElement("[name=title]");
        return editor;
    }
}
