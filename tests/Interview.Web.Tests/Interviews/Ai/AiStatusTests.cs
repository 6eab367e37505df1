namespace Interview.Web.Tests.Interviews.Ai;

public sealed class AiStatusTests : IAsyncDisposable
{
    private const string FollowUp = """{"text": "Why a counter?"}""";

    private static readonly string LongMessage = string.Concat(Enumerable.Repeat("Then it goes to a queue. ", 380));

    private readonly AiApp _app = new();

    public AiStatusTests()
    {
        _app.Server.Reply = FollowUp;
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    [Theory]
    [InlineData(1025, "context too small")]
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
    public async Task A_truncated_turn_is_reported_until_a_prompt_that_long_fits()
    {
        _app.Server.CountTokens = prompt => prompt.Length / 4 > 2048 ? 1025 : prompt.Length / 4;
        await _app.TakeTurn(LongMessage);
        Assert.Contains("only part of the prompt", _app.Status.Problem, StringComparison.Ordinal);

        await _app.WarmUp();
        Assert.Contains("Longer conversations", _app.Status.Problem, StringComparison.Ordinal);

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
            await _app.TakeTurn(LongMessage.Insert(8000, $"{turn}"));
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
        await _app.Review();
        Assert.Contains("requested format", _app.Status.Problem, StringComparison.Ordinal);

        _app.Server.Reply = FollowUp;
        await _app.TakeTurn();
        Assert.Null(_app.Status.Problem);
    }

    [Fact]
    public async Task Three_rejected_lines_in_a_row_are_reported_until_one_is_accepted()
    {
        _app.Server.Reply = """{"text": "Great answer. Why a counter?"}""";
        for (var turn = 0; turn < 3; turn++)
        {
            Assert.Null(_app.Status.Problem);
            await _app.TakeTurn();
        }

        _app.Server.Reply = FollowUp;
        await _app.WarmUp();
        Assert.Contains("last 3 replies", _app.Status.Problem, StringComparison.Ordinal);

        await _app.TakeTurn();
        Assert.Null(_app.Status.Problem);
    }
}
