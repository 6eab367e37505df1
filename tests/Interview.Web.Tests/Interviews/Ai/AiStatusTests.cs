namespace Interview.Web.Tests.Interviews.Ai;

public sealed class AiStatusTests : IAsyncDisposable
{
    private const string FollowUp = AiApp.Reply;

    private static readonly string LongMessage = string.Concat(Enumerable.Repeat("Then it goes to a queue. ", 110));

    private readonly AiApp _app = new();

    public AiStatusTests()
    {
        _app.Server.Reply = FollowUp;
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    [Theory]
    [InlineData(300, "not answering")]
    [InlineData(null, "answered in 0 ms")]
    [InlineData(0, "answered in 0 ms")]
    [InlineData(10, "answered in 0 ms")]
    public async Task A_low_token_count_means_truncation_unless_it_is_a_placeholder(int? tokens, string summary)
    {
        _app.Server.CountTokens = _ => tokens;

        await _app.TakeTurn(LongMessage);

        Assert.Equal(summary, _app.Status.Summary);
    }

    [Fact]
    public async Task A_truncated_turn_is_reported_until_one_fits()
    {
        _app.Server.CountTokens = prompt => prompt.Length / 4 > 512 ? 300 : prompt.Length / 4;
        await _app.TakeTurn(LongMessage);
        Assert.Contains("only part of the prompt", _app.Status.Problem, StringComparison.Ordinal);

        _app.Server.CountTokens = prompt => prompt.Length / 4;
        await _app.TakeTurn(LongMessage);
        Assert.Null(_app.Status.Problem);
    }

    [Fact]
    public async Task A_server_that_omits_cached_tokens_costs_one_extra_request_and_no_warning()
    {
        var cached = "";
        _app.Server.CountTokens = prompt =>
        {
            var uncachedLength = prompt.Length - prompt.AsSpan().CommonPrefixLength(cached);
            cached = prompt;
            return uncachedLength / 4;
        };

        for (var turn = 0; turn < 5; turn++)
        {
            await _app.TakeTurn(LongMessage.Insert(1000, $"{turn}"));
            Assert.Null(_app.Status.Problem);
        }

        Assert.Equal(6, _app.Server.Requests.Count);
    }

    [Theory]
    [InlineData("""{"weather": "sunny"}""")]
    [InlineData(7)]
    [InlineData(null)]
    public async Task A_malformed_reply_is_reported_until_a_turn_succeeds(object? reply)
    {
        _app.Server.Reply = reply;
        await _app.TakeTurn();
        Assert.Contains("requested format", _app.Status.Problem, StringComparison.Ordinal);

        _app.Server.Reply = FollowUp;
        await _app.TakeTurn();
        Assert.Null(_app.Status.Problem);
    }
}
