using System.Net;
using Interview.Data.Mocks;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>Tests user input in a room, and requests that the UI would never send.</summary>
[Collection(nameof(SharedApp))]
public sealed class InputTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();
    private readonly HttpClient _partner = app.CreateClient();

    [Fact]
    public async Task What_is_typed_stays_text()
    {
        const string Words = "<b>Why</b> & \"how\"?";
        var room = await _browser.StartWith(_partner);

        await _browser.Act(room, "say", ("text", Words));
        using var written = await _browser.Post($"{room}/papers/Notes", ("text", Words), ("number", "0"));

        var page = await _browser.Page(room);
        Assert.Contains(page.QuerySelectorAll("#lines .typed"), line => line.TextContent == Words);
        Assert.Empty(page.QuerySelectorAll("#lines .typed *"));
        Assert.Equal(Words, page.QuerySelector("#Notes")!.TextContent);
    }

    [Theory]
    [InlineData(MockSessions.MaxMessageLength, HttpStatusCode.Redirect)]
    [InlineData(MockSessions.MaxMessageLength + 1, HttpStatusCode.Conflict)]
    public async Task What_is_said_has_a_limit(int length, HttpStatusCode status)
    {
        var room = await _browser.StartWith(_partner);

        using var answer = await _browser.Post($"{room}/act", ("act", "say"), ("text", new string('x', length)));

        Assert.Equal(status, answer.StatusCode);
    }

    [Theory]
    [InlineData("say", "Enter 1 to 4,000 characters.")]
    [InlineData("resume", "That isn't possible at this point in the interview.")]
    public async Task A_refused_command_says_why(string act, string message)
    {
        var room = await _browser.StartWith(_partner);
        var text = new string('x', MockSessions.MaxMessageLength + 1);

        using var answer = await _browser.Post($"{room}/act", ("act", act), ("text", text));

        Assert.Equal(HttpStatusCode.Conflict, answer.StatusCode);
        Assert.Equal(message, await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task Without_scripts_a_message_that_is_too_long_is_given_back()
    {
        var room = await _browser.StartWith(_partner);
        var text = new string('x', MockSessions.MaxMessageLength + 1);
        _browser.DefaultRequestHeaders.Add("Sec-Fetch-Mode", "navigate");

        using var answer = await _browser.Post($"{room}/act", ("act", "say"), ("text", text));

        Assert.Equal(text, (await answer.Page()).QuerySelector("main textarea")?.TextContent);
    }

    [Fact]
    public async Task A_prediction_can_be_as_long_as_anything_that_is_said()
    {
        var room = await _browser.StartWith(_partner);
        await _partner.Act(room, "ask", ("place", "4.0"));
        var words = new string('x', MockSessions.MaxMessageLength);

        var page = await _browser.Act(room, "say", ("text", words));

        Assert.Equal(words, page.QuerySelector("#lines .mine")!.TextContent.Trim());
    }

    [Theory]
    [InlineData(MockDocuments.MaxLength, HttpStatusCode.OK)]
    [InlineData(MockDocuments.MaxLength + 1, HttpStatusCode.RequestEntityTooLarge)]
    public async Task A_paper_has_a_limit(int length, HttpStatusCode status)
    {
        var room = await _browser.StartWith(_partner);

        using var answer = await _browser.Post(
            $"{room}/papers/Notes", ("text", new string('x', length)), ("number", "0"));

        Assert.Equal(status, answer.StatusCode);
    }

    [Theory]
    [InlineData("Private")]
    [InlineData("Diary")]
    [InlineData("7")]
    public async Task A_candidate_writes_on_no_other_paper(string paper)
    {
        var room = await _browser.StartWith(_partner);

        using var answer = await _browser.Post($"{room}/papers/{paper}", ("text", "Mine"), ("number", "0"));

        Assert.False(answer.IsSuccessStatusCode, $"{answer.StatusCode}");
    }

    [Theory]
    [InlineData("", "text", "Hello")]
    [InlineData("dance", "text", "Hello")]
    [InlineData("say", "text", " \n ")]
    [InlineData("stage", "stage", "5")]
    [InlineData("stage", "stage", "-1")]
    [InlineData("ask", "place", "3.9")]
    [InlineData("answer", "place", "4")]
    [InlineData("mark", "mark", "perfect")]
    [InlineData("claim", "claim", "none")]
    public async Task What_no_button_sends_does_nothing(string act, string name, string value)
    {
        var room = await _browser.StartWith(_partner);
        var before = (await _browser.Page(room)).QuerySelector("#lines")!.TextContent;

        using var answer = await _browser.Post($"{room}/act", ("act", act), (name, value));
        using var partners = await _partner.Post($"{room}/act", ("act", act), (name, value));

        Assert.All([answer, partners], refused => Assert.Equal(HttpStatusCode.Conflict, refused.StatusCode));
        Assert.Equal(before, (await _browser.Page(room)).QuerySelector("#lines")!.TextContent);
    }
}
