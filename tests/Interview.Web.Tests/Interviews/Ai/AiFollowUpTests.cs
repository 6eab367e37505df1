using System.Text.Json;

namespace Interview.Web.Tests.Interviews.Ai;

/// <summary>A model words a deep dive's follow-up. Where it gives none, the script's wording stays.</summary>
public sealed class AiFollowUpTests : IAsyncDisposable
{
    private const string Reply = """{"text": "Why a\ncounter?"}""";

    private readonly AiApp _app = new();

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    [Theory]
    [InlineData("<think>Is {this} sharded?</think>\n\n" + Reply, "Why a counter?")]
    [InlineData("Is it {sharded}?</think>" + Reply, "Why a counter?")]
    [InlineData($"Sure!\n```json\n{Reply}\n```", "Why a counter?")]
    [InlineData(null, null)]
    [InlineData("I can't help with that.", null)]
    [InlineData("<think>Is it sharded?", null)]
    [InlineData("""{"text": 7}""", null)]
    [InlineData("""{"text": ""}""", null)]
    public async Task Only_the_question_in_a_reply_is_used(string? reply, string? followUp)
    {
        _app.Server.Reply = reply;

        Assert.Equal(followUp, await _app.TakeTurn());
    }

    [Fact]
    public async Task A_wording_that_fails_a_check_is_dropped_and_the_reason_is_logged()
    {
        _app.Server.Reply = """{"text": "Have you considered a unique constraint?"}""";

        Assert.Null(await _app.TakeTurn());
        Assert.Contains("gives an answer away", _app.Log.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_model_that_takes_six_seconds_is_not_waited_for()
    {
        _app.Server.IsSilent = true;
        _app.Server.OnRequest = () => _app.Time.Advance(TimeSpan.FromSeconds(6));

        Assert.Null(await _app.TakeTurn());
    }

    [Fact]
    public async Task A_failure_is_logged_without_the_key_or_the_answer()
    {
        _app.Server.Status = 500;

        Assert.Null(await _app.TakeTurn());

        Assert.Equal($"Bearer {AiApp.Key}", _app.Server.Authorization);
        Assert.Contains("status 500", _app.Log.Text, StringComparison.Ordinal);
        Assert.DoesNotMatch($"{AiApp.Key}|take a counter", _app.Log.Text);
    }

    [Fact]
    public async Task The_model_is_not_asked_about_an_empty_answer_or_beyond_the_limit()
    {
        await _app.TakeTurn("");
        _app.UseUpRequests();
        await _app.TakeTurn();

        Assert.Empty(_app.Server.Requests);
    }

    [Fact]
    public async Task The_model_gets_the_answer_as_data_and_no_model_answer()
    {
        await _app.TakeTurn();

        var message = JsonElement.Parse(_app.Server.Request).GetProperty("messages")[1].GetProperty("content");
        var sent = JsonSerializer.Deserialize<Dictionary<string, string>>(message.GetString()!)!;
        Assert.Equal(["task", "question", "answer", "followUp"], sent.Keys);
        Assert.Equal(AiApp.Answer, sent["answer"]);
    }
}
