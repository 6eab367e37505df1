using Interview.Web.Interviews.Ai;

namespace Interview.Web.Tests.Interviews.Ai;

public sealed class AiConnectionTests : IAsyncDisposable
{
    private const string Question = "Why a counter?";

    private readonly AiApp _app = new();

    public AiConnectionTests()
    {
        _app.Server.Reply = $$"""{"text": "{{Question}}"}""";
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    [Theory]
    [InlineData(500, "model requires more system memory (9.8 GiB) than is available (5.1 GiB)")]
    [InlineData(529, "Overloaded")]
    public async Task An_unknown_error_is_quoted_only_if_the_prompt_had_no_user_text(int status, string message)
    {
        _app.Server.Validate = _ => ProviderRules.Error(status, $"{message} {AiApp.Key}");

        await _app.WarmUp();

        Assert.Contains(message, _app.Status.Problem, StringComparison.Ordinal);
        Assert.DoesNotContain(AiApp.Key, _app.Status.Problem, StringComparison.Ordinal);

        await _app.TakeTurn();

        Assert.DoesNotContain(message, _app.Status.Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Ollama", "none", "max_tokens", true)]
    [InlineData("OpenAI", "none", "max_completion_tokens", true)]
    [InlineData("OpenAI, always reasoning", "low", "max_completion_tokens", true)]
    [InlineData("OpenAI, never reasoning", null, "max_tokens", true)]
    [InlineData("no formats", "none", "max_tokens", false)]
    [InlineData("vague errors", null, "max_tokens", true)]
    [InlineData("Gemini", "low", "max_tokens", true)]
    public async Task After_the_warm_up_a_turn_is_one_request_with_the_accepted_options(
        string provider, string? effort, string tokenLimit, bool hasFormat)
    {
        _app.Server.Validate = request => ProviderRules.Validate(provider, request);
        await _app.WarmUp();
        _app.Server.Requests.Clear();

        Assert.Equal(Question, await _app.TakeTurn());

        var sent = Assert.Single(_app.Server.Requests);
        Assert.Equal(effort, sent.TryGetProperty("reasoning_effort", out var value) ? value.GetString() : null);
        Assert.True(sent.TryGetProperty(tokenLimit, out _));
        Assert.Equal(hasFormat, sent.TryGetProperty("response_format", out _));
    }

    [Theory]
    [InlineData(401, "Incorrect API key provided", "Check Interviewer:Key")]
    [InlineData(404, "model 'gemma' not found", "pull the model")]
    [InlineData(404, "404 page not found", "ends in /v1")]
    [InlineData(429, "Rate limit reached", "rate limit")]
    [InlineData(429, "insufficient_quota", "out of credit")]
    [InlineData(400, "the prompt is longer than the context length", "Raise the model's context length")]
    [InlineData(400, "prompt is too long: 9000 tokens > 8000 maximum", "Raise the model's context length")]
    [InlineData(400, "Your credit balance is too low to access the Anthropic API.", "out of credit")]
    [InlineData(402, "Insufficient Balance", "out of credit")]
    [InlineData(400, "API key not valid. Please pass a valid API key.", "Check Interviewer:Key")]
    [InlineData(413, "Request too large on tokens per minute (TPM): Limit 8000", "plan's token limit is too small")]
    [InlineData(200, "Provider returned error", "The server returned an error")]
    public async Task An_error_is_explained_without_a_retry_or_the_key(int status, string message, string advice)
    {
        _app.Server.Validate = _ => ProviderRules.Error(status, $"{message} {AiApp.Key}");

        await _app.WarmUp();

        Assert.Single(_app.Server.Requests);
        Assert.Contains(advice, _app.Status.Problem, StringComparison.Ordinal);
        Assert.DoesNotContain(AiApp.Key, _app.Status.Problem + _app.Log.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_schema_that_was_dropped_on_a_guess_is_sent_again()
    {
        _app.Server.Validate = request => ProviderRules.Validate("Gemini", request);
        await _app.Review();
        await _app.Review();
        _app.Server.Requests.Clear();

        await _app.Review();

        var sent = Assert.Single(_app.Server.Requests);
        Assert.Equal("json_schema", sent.GetProperty("response_format").GetProperty("type").GetString());
    }

    [Fact]
    public async Task A_server_that_rejects_two_options_without_naming_them_ends_up_getting_neither()
    {
        _app.Server.Validate = request => ProviderRules.Validate("vague errors, no formats", request);
        await _app.WarmUp();
        await _app.TakeTurn();
        _app.Server.Requests.Clear();

        await _app.TakeTurn();

        var sent = Assert.Single(_app.Server.Requests);
        Assert.False(sent.TryGetProperty("reasoning_effort", out _));
        Assert.False(sent.TryGetProperty("response_format", out _));
    }

    [Fact]
    public async Task A_rejection_that_no_option_fixes_is_forgotten()
    {
        _app.Server.Status = 400;
        await _app.WarmUp();
        _app.Server.Status = 200;

        await _app.TakeTurn();

        Assert.Equal("none", _app.Server.Requests.Last().GetProperty("reasoning_effort").GetString());
        Assert.Null(_app.Status.Problem);
    }

    [Theory]
    [InlineData("Something went wrong", true)]
    [InlineData("Bad request: {reasoning_effort, max_tokens, response_format}", true)]
    [InlineData("response_format is unsupported", false)]
    public async Task An_isolated_rejection_is_remembered_only_if_it_names_one_option(string message, bool hasFormat)
    {
        _app.Server.Validate = _ => _app.Server.Requests.Count is 1 or 4 ? ProviderRules.Error(400, message) : null;
        await _app.WarmUp();
        await _app.TakeTurn();

        await _app.TakeTurn();

        Assert.Equal(6, _app.Server.Requests.Count);
        Assert.Equal(hasFormat, _app.Server.Requests.Last().TryGetProperty("response_format", out _));
    }

    [Fact]
    public async Task A_vague_rejection_never_removes_the_token_limit()
    {
        _app.Server.Validate = _ => ProviderRules.Error(400, "Invalid request");

        await _app.WarmUp();

        Assert.True(_app.Server.Requests.Last().TryGetProperty("max_completion_tokens", out _));
    }

    [Fact]
    public async Task The_text_parts_of_a_reply_are_joined_without_the_reasoning()
    {
        _app.Server.Reply = new object?[]
        {
            new { type = "thinking", thinking = new[] { new { type = "text", text = "Is {it} sharded?" } } },
            new { type = "text", text = "{" },
            null,
            new { type = "text", text = $$""" "text": "{{Question}}"}""" },
        };

        Assert.Equal(Question, await _app.TakeTurn());
    }

    [Fact]
    public async Task The_configured_reasoning_effort_is_sent_first()
    {
        await using var app = new AiApp(reasoningEffort: "low");

        await app.WarmUp();

        Assert.Equal("low", app.Server.Requests.First().GetProperty("reasoning_effort").GetString());
    }

    [Fact]
    public async Task A_model_that_thinks_until_the_token_limit_is_reported()
    {
        _app.Server.Reply = "";
        _app.Server.FinishReason = "length";

        await _app.WarmUp();

        Assert.Contains("cut off", _app.Status.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Turns_that_time_out_do_not_abort_the_load()
    {
        _app.Server.Load = new TaskCompletionSource();
        await TimeOutTurns(2);

        _app.Server.Load.SetResult();

        Assert.Equal(Question, await _app.TakeTurn());
    }

    [Fact]
    public async Task Turns_that_time_out_during_the_warm_up_do_not_stop_later_ones()
    {
        var received = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _app.Server.Load = new TaskCompletionSource();
        _app.Server.OnRequest = received.SetResult;
        var warmUp = _app.WarmUp();
        await received.Task;
        await TimeOutTurns(3);

        _app.Server.Load.SetResult();
        await warmUp;

        Assert.Equal(Question, await _app.TakeTurn());
    }

    [Theory]
    [InlineData(2, "answered in 2,000 ms", false)]
    [InlineData(9, "answered in 9,000 ms", true)]
    public async Task The_latency_excludes_the_load(int seconds, string summary, bool isTooSlow)
    {
        _app.Server.OnRequest =
            () => _app.Time.Advance(TimeSpan.FromSeconds(_app.Server.Requests.Count == 1 ? 90 : seconds));

        await _app.WarmUp();

        Assert.Equal(summary, _app.Status.Summary);
        Assert.Equal(isTooSlow, _app.Status.Problem is not null);
    }

    [Fact]
    public async Task A_round_is_warmed_up_only_once()
    {
        await _app.WarmUp();
        _app.Server.Requests.Clear();

        await _app.WarmUp();

        Assert.Empty(_app.Server.Requests);
    }

    [Fact]
    public async Task Warm_ups_respect_the_hourly_limit()
    {
        _app.UseUpRequests();

        await _app.WarmUp();

        Assert.Empty(_app.Server.Requests);
    }

    private async Task TimeOutTurns(int count)
    {
        _app.Server.OnRequest = () => _app.Time.Advance(AiClient.TurnTimeout);
        for (var turn = 0; turn < count; turn++)
        {
            Assert.Null(await _app.TakeTurn());
        }

        _app.Server.OnRequest = null;
    }
}
