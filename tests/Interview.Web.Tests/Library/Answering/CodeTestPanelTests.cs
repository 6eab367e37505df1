using Bunit;
using Interview.Architecture.Tests;
using Interview.Data;
using Interview.Data.Code;
using Interview.Questions.Kinds.Code;
using Interview.Web.Library.Answering.Exercises;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library.Answering;

[Collection(nameof(SharedApp))]
public sealed class CodeTestPanelTests(App app) : BunitContext
{
    [Fact]
    public void The_button_works_again_after_the_saved_code_failed_to_load()
    {
        var loads = 0;
        Services.AddSingleton(app.Services.GetRequiredService<SessionCode>());
        SetRendererInfo(new("Server", isInteractive: true));
        var panel = Render<CodeTestPanel>(parameters => parameters
            .Add(panel => panel.Exercise, ShippedContent.Bank.Questions.OfType<CodeQuestion>().First())
            .Add(panel => panel.Saved, FailToLoad));

        panel.Find("button").Click();
        panel.Find("button").Click();

        Assert.Equal(2, loads);
        Assert.Contains("couldn't load", panel.Find("[role=status]").TextContent, StringComparison.Ordinal);

        Task<string?> FailToLoad() => throw new DatabaseUnavailableException($"Load {++loads}", new IOException());
    }
}
