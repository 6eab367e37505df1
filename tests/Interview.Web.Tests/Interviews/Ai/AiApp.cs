using Interview.Mocks.Ai;
using Interview.Mocks.Prompts;
using Interview.Mocks.Tests;
using Interview.Mocks.Tests.Solo;
using Interview.Web.Interviews.Ai;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Interview.Web.Tests.Interviews.Ai;

/// <summary>The AI interviewer's services, connected to a fake model.</summary>
internal sealed class AiApp : IAsyncDisposable
{
    public const string Key = "not-for-a-log";
    public const string Answer = "I'd take a counter, and write it in letters and digits.";
    public const string Reply = """{"reaction": "<q>Hm.</q>", "followUp": "Why a counter?", "answer": "It's short."}""";

    private readonly ServiceProvider _services;

    public AiApp(int timeoutSeconds = 60, string? reasoningEffort = null)
    {
        var settings = new Dictionary<string, string?>
        {
            ["Interviewer:Endpoint"] = Server.Address,
            ["Interviewer:Key"] = Key,
            ["Interviewer:Model"] = "model",
            ["Interviewer:ReasoningEffort"] = reasoningEffort,
            ["Interviewer:Timeout"] = $"{timeoutSeconds}",
        };
        _services = new ServiceCollection()
            .AddLogging(logging => logging.SetMinimumLevel(LogLevel.Trace).AddProvider(Log))
            .AddHttpContextAccessor()
            .AddSingleton<TimeProvider>(Time)
            .AddMetrics()
            .AddSingleton(provider => ActivatorUtilities.CreateInstance<AiRateLimiter>(provider, 10))
            .AddSingleton(AiSettings.Read(settings.GetValueOrDefault)!)
            .AddSingleton<AiInterviewer>()
            .BuildServiceProvider();
    }

    public ChatServer Server { get; } = new();

    public KeptLog Log { get; } = new();

    public FakeTimeProvider Time { get; } = new(PlayedMock.Start);

    public (string Summary, string? Problem) Status => _services.GetRequiredService<AiInterviewer>().Status;

    /// <summary>Answers a deep dive on the URL shortener, and returns the model's follow-up if it's used.</summary>
    public async Task<string?> TakeTurn(string answer = Answer)
    {
        var played = new PlayedSolo().SkipTo("dive-1");
        played.Answer(answer);
        var interviewer = _services.GetRequiredService<AiInterviewer>();
        if (StepPrompt.Create(played.Current) is not { } prompt)
        {
            return null;
        }

        var outcome = await interviewer.Ask(prompt.Build(), text => prompt.Parse("", text), new DefaultHttpContext());
        return outcome.Reply?.FollowUp?.Ask;
    }

    /// <summary>Exhausts the visitor's request quota for turns.</summary>
    public void UseUpRequests()
    {
        var (limits, visitor) = (_services.GetRequiredService<AiRateLimiter>(), new DefaultHttpContext());
        Assert.Contains(false, Enumerable.Range(0, AiRateLimiter.MaxPerVisitor + 1).Select(_ => limits.Allow(visitor)));
    }

    public async ValueTask DisposeAsync()
    {
        await _services.DisposeAsync();
        await Server.DisposeAsync();
    }
}
