using System.Text.Json;
using Interview.Mocks.Rounds;
using Interview.Mocks.Tests.Solo;
using Interview.Mocks.Verdicts;
using Interview.Web.Interviews.Ai;

namespace Interview.Web.Tests.Interviews.Ai;

/// <summary>A model writes the critique of a solo round on the URL shortener.</summary>
public sealed class AiReviewTests : IAsyncDisposable
{
    private const string Critique = """{"critique": ["Codes can be guessed."], "opinion": "Mid-level."}""";

    private readonly AiApp _app = new();
    private readonly PlayedSolo _round = new();

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    [Theory]
    [InlineData(Critique)]
    [InlineData("<think>I answer {critique}.</think>" + Critique)]
    [InlineData($"Here is my review:\n```json\n{Critique}\n```\nGood luck!")]
    public async Task The_critique_is_read_without_the_words_around_it(string reply)
    {
        var review = await Review(reply);

        Assert.Equal(("Codes can be guessed.", "Mid-level."), (Assert.Single(review!.Critique), review.Opinion));
    }

    [Theory]
    [InlineData("")]
    [InlineData("I can't review this.")]
    [InlineData("{\"points\": [{\"id\": \"p1\", \"line\"}")]
    [InlineData("{\"points\": [null, {}]}")]
    [InlineData("{\"points\": \"all\"}")]
    [InlineData("} {")]
    public async Task An_answer_that_cannot_be_read_is_no_review(string says) => Assert.Null(await Review(says));

    [Fact]
    public async Task The_model_gets_the_first_answer_of_a_talkative_round_and_the_arrows_but_no_private_notes()
    {
        _round.SkipTo("dive-1").Answer("I'd tell the counter about it.");
        _round.Answer(new string('x', 10_000));
        _round.Stored.Draw("API → Redis: GET code");
        _round.Stored.Write(MockDocument.Private, "Forgot the hot keys.");

        await Review("");

        var sent = JsonElement.Parse(_app.Server.Request).GetProperty("messages")[1].GetProperty("content").GetString();
        Assert.Contains("tell the counter about it", sent, StringComparison.Ordinal);
        Assert.Contains("n0 -->|\"GET code\"| n1", sent, StringComparison.Ordinal);
        Assert.DoesNotContain("hot keys.", sent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_round_that_has_used_up_its_requests_still_gets_its_review()
    {
        _app.UseUpRequests();

        Assert.NotNull(await Review(Critique));
    }

    [Fact]
    public async Task Reviews_have_a_limit_of_their_own()
    {
        for (var review = 0; review < AiReviewer.MaxPerVisitor; review++)
        {
            Assert.NotNull(await Review(Critique));
        }

        Assert.Null(await Review(Critique));
    }

    [Fact]
    public async Task A_server_that_knows_no_schemas_is_asked_without_one()
    {
        _app.Server.Validate = request => ProviderRules.Validate("no schemas", request);

        Assert.NotNull(await Review(Critique));
    }

    private Task<ModelReview?> Review(string says)
    {
        _app.Server.Reply = says;
        return _app.Review(_round);
    }
}
