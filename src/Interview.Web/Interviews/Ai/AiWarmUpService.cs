using Interview.Mocks.Ai;
using Interview.Mocks.Prompts;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Web.Interviews.Ai;

/// <summary>Loads the model in the background: at startup, and when a round's deep dives begin.</summary>
internal sealed class AiWarmUpService(AiClient client, AiRateLimiter limits) : BackgroundService
{
    /// <summary>How often the startup message repeats its sentence, to equal a long round.</summary>
    private const int SentenceRepeats = 700;

    private static readonly TimeSpan RoundLifetime = TimeSpan.FromHours(2);

    private readonly MemoryCache _warmUps = new(new MemoryCacheOptions());

    /// <summary>Sends one request for a round, ahead of its first follow-up. Callers don't have to wait.</summary>
    public Task WarmUp(Guid roundId, HttpContext visitor)
    {
        if (!client.IsOn)
        {
            return Task.CompletedTask;
        }

        return _warmUps.GetOrCreate(roundId, entry =>
        {
            entry.SlidingExpiration = RoundLifetime;
            if (!limits.Allow(visitor))
            {
                return Task.CompletedTask;
            }

            return client.WarmUp(BuildRequest(repeats: 1), CancellationToken.None);
        })!;
    }

    public override void Dispose()
    {
        _warmUps.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!client.IsOn)
        {
            return;
        }

        // A follow-up can fit a context that's too small for a critique, so this sends a long answer.
        await client.WarmUp(BuildRequest(SentenceRepeats), stoppingToken);
    }

    private static ChatRequest BuildRequest(int repeats)
    {
        var answer = string.Join(' ', Enumerable.Repeat("I'd start with one service and a database.", repeats));
        var prompt = new FollowUpPrompt("Design a blog.", "Where do you start?", answer, "What breaks first?");
        return prompt.Build() with { HasUserText = false };
    }
}
