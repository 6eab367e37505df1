using System.Text.Json;

namespace Interview.Web.Tests.Mocks.Ai;

public sealed class AiFollowUpTests
{
    [Fact]
    public async Task The_model_asks_a_question()
    {
        await using var app = new AiApp();
        app.Server.Says = "What happens\nwhen an author has 10 million followers?\n";

        Assert.Equal("What happens when an author has 10 million followers?", await app.FollowUp());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("I can't help with that.")]
    [InlineData("Why\0?")]
    public async Task Anything_but_a_question_is_left_out(string? says)
    {
        await using var app = new AiApp();
        app.Server.Says = says;

        Assert.Null(await app.FollowUp());
    }

    [Theory]
    [InlineData(60, true)]
    [InlineData(61, false)]
    public async Task A_question_has_60_words_at_most(int words, bool isAsked)
    {
        await using var app = new AiApp();
        app.Server.Says = $"{string.Join(' ', Enumerable.Repeat("why", words))}?";

        Assert.Equal(isAsked, await app.FollowUp() is not null);
    }

    [Theory]
    [InlineData("<think>Is {this} sharded?</think>\n\nWhy shard?")]
    [InlineData("Is it sharded?</think>Why shard?")]
    public async Task A_model_s_reasoning_is_left_out(string says)
    {
        await using var app = new AiApp();
        app.Server.Says = says;

        Assert.Equal("Why shard?", await app.FollowUp());
    }

    [Fact]
    public async Task The_log_says_that_an_answer_was_cut_off_and_of_no_use()
    {
        await using var app = new AiApp();
        (app.Server.Says, app.Server.End) = ("<think>Is it sharded?", "length");

        Assert.Null(await app.FollowUp());

        Assert.Contains("cut off at the token limit", app.Log.Text, StringComparison.Ordinal);
        Assert.Contains("is no short question", app.Log.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refusal_is_no_question()
    {
        await using var app = new AiApp();
        app.Server.Refusal = "Shall we talk about something else?";

        Assert.Null(await app.FollowUp());
    }

    [Fact]
    public async Task A_model_that_takes_too_long_is_not_waited_for()
    {
        await using var app = new AiApp(timeoutSeconds: 1);
        app.Server.IsSilent = true;

        Assert.Null(await app.FollowUp());
    }

    [Theory]
    [InlineData(429)]
    [InlineData(500)]
    public async Task The_log_has_the_status_of_an_error_and_neither_the_key_nor_the_notes(int status)
    {
        await using var app = new AiApp();
        app.Server.Status = status;

        Assert.Null(await app.FollowUp());

        Assert.Equal($"Bearer {AiApp.Key}", app.Server.Authorization);
        Assert.Contains($"status {status}", app.Log.Text, StringComparison.Ordinal);
        Assert.DoesNotContain(AiApp.Key, app.Log.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("Shard posts", app.Log.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_the_candidate_wrote_is_kept_apart_from_the_instructions()
    {
        await using var app = new AiApp();

        await app.FollowUp();

        using var request = JsonDocument.Parse(app.Server.Request);
        var messages = request.RootElement.GetProperty("messages").EnumerateArray()
            .Select(message => message.GetProperty("content").GetString()!)
            .ToArray();
        Assert.DoesNotContain("Shard posts", messages[0], StringComparison.Ordinal);
        using var data = JsonDocument.Parse(messages[1]);
        Assert.Equal("Shard posts\n  by \"author\".", data.RootElement.GetProperty("notes").GetString());
        Assert.Equal("Feed cache", data.RootElement.GetProperty("whiteboard").GetString());
        Assert.DoesNotContain(FeedInterview.Private, app.Server.Request, StringComparison.Ordinal);
    }
}
