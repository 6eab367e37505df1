using AngleSharp.Dom;
using Bunit;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Web.Study.Quizzes;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.JourneyTests;

/// <summary>The interactive part of a timed quiz or a hiring test, on the running app's services.</summary>
internal sealed class QuizScreen : BunitContext
{
    private readonly IRenderedComponent<QuizRunner> _runner;

    private QuizScreen(App app, Guid user, Guid session)
    {
        AddAuthorization();
        Services.AddFallbackServiceProvider(app.Services);
        JSInterop.Mode = JSRuntimeMode.Loose;
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        _runner = Render<QuizRunner>(parameters => parameters
            .Add(runner => runner.SessionId, session)
            .Add(runner => runner.Owner, user));
        _runner.WaitForElement("form.question");
    }

    public static async Task<QuizScreen> Open(App app, string sessionId)
    {
        var session = Guid.Parse(sessionId);
        var user = await app.Query("SELECT user_id FROM sessions WHERE id = $id", ("$id", session));
        return new QuizScreen(app, Guid.Parse((string)user!), session);
    }

    /// <summary>Selects an option that the question's file marks as right or wrong, and goes on.</summary>
    public async Task Answer(Question question, bool isRight)
    {
        var option = ((ChoiceQuestion)question).Options.First(option => option.IsRight == isRight);
        await _runner.InvokeAsync(() => FindInput(option.Text).ChangeAsync(new() { Value = "on" }));
        await _runner.InvokeAsync(() => _runner.Find("form.question").SubmitAsync());
    }

    public Task Submit() => _runner.InvokeAsync(() => _runner.Find("[data-ends]").ClickAsync());

    private IElement FindInput(RichText option) => _runner.FindAll("[name=answer]").Single(
        input => input.ParentElement!.Read(".choice-text") == option.Plain);
}
