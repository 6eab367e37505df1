using Interview.Mocks.Ai;
using Interview.Mocks.Conversation;
using Interview.Mocks.Listening;
using Interview.Mocks.Prompts;
using Interview.Questions;

namespace Interview.Cli.Hearing;

/// <summary>Has a model review each passage, with the app's own prompt and checks.</summary>
internal sealed class ModelListener(AiSettings settings, QuestionBank bank, TextWriter progress)
{
    private const int MaxRetries = 3;
    private const int MaxRetryDelayMinutes = 2;

    /// <summary>Sends one request for each distinct passage.</summary>
    /// <exception cref="IOException">A request failed, so the counts would be wrong.</exception>
    public async Task<List<DetectionResult>> Review(List<LabeledPassage> rows)
    {
        using var client = new ModelClient(settings);
        var passages = rows.GroupBy(row => (row.Mock.Slug, row.Text)).ToList();
        var results = new List<DetectionResult>();
        foreach (var (index, passage) in passages.Index())
        {
            await progress.WriteLineAsync($"Asking {settings.Model} about passage {index + 1} of {passages.Count}.");
            var round = SingleMessageRound.Create(bank, passage.First().Mock, passage.Key.Text);
            var timeout = index == 0 ? ModelClient.LoadTimeout : settings.Timeout;
            var request = ReviewPrompt.Build(round, round.Script.Points);
            var review = new AiReviewParser(round).Parse(await Send(client, request, timeout));
            foreach (var row in passage)
            {
                var isHeard = review?.Marks.ContainsKey($"{RuleFindings.GetPosition(row.Point)}") == true;
                results.Add(new DetectionResult(row, isHeard));
            }
        }

        return [.. results.OrderBy(result => result.Passage.Line)];
    }

    private async Task<string> Send(ModelClient client, ChatRequest request, TimeSpan timeout)
    {
        var result = await client.Complete(request, timeout, CancellationToken.None);
        for (var retry = 0; retry < MaxRetries; retry++)
        {
            if (result.RetryAfter is not { } delay || delay.TotalMinutes > MaxRetryDelayMinutes)
            {
                break;
            }

            await progress.WriteLineAsync($"Rate limited. Retrying in {(int)delay.TotalSeconds} s.");
            await Task.Delay(delay);
            result = await client.Complete(request, timeout, CancellationToken.None);
        }

        return result.Text ?? throw new IOException(result.Error);
    }
}
