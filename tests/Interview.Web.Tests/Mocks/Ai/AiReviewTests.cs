using System.Text.Json;
using Interview.Data.Mocks;
using Interview.Web.Features.Mocks.Ai;

namespace Interview.Web.Tests.Mocks.Ai;

public sealed class AiReviewTests
{
    [Theory]
    [InlineData("Shard posts by \"author\".")]
    [InlineData("shard  posts by “author”")]
    [InlineData("5,000 posts/s")]
    [InlineData("Feed cache")]
    [InlineData("I’d fan out on write")]
    public async Task A_point_is_met_where_the_candidate_s_words_show_it(string quotation)
    {
        await using var app = new AiApp();
        app.Server.Says = Marked("0.0", isMet: true, quotation);

        Assert.Equal(new AiMark(new MockPlace(0, 0), IsMet: true, quotation), Assert.Single(await app.Review()));
    }

    [Theory]
    [InlineData("Shard posts by region.")]
    [InlineData("What about celebrities?")]
    [InlineData("posts/s Feed cache")]
    [InlineData("\"")]
    [InlineData(null)]
    public async Task A_point_is_not_met_by_words_that_the_candidate_never_used(string? quotation)
    {
        await using var app = new AiApp();
        app.Server.Says = Marked("0.0", isMet: true, quotation);

        Assert.Empty(await app.Review());
    }

    [Fact]
    public async Task Braces_in_a_model_s_reasoning_spoil_no_review()
    {
        await using var app = new AiApp();
        app.Server.Says = $"<think>I answer {{marks}}.</think>{Marked("0.0", isMet: true, "Feed cache")}";

        Assert.True(Assert.Single(await app.Review()).IsMet);
    }

    [Fact]
    public async Task A_point_that_was_missed_needs_no_quotation()
    {
        await using var app = new AiApp();
        app.Server.Says = Marked("0.1", isMet: false, "Caches nothing.");

        Assert.Equal(
            new AiMark(new MockPlace(0, 1), IsMet: false, Quotation: null), Assert.Single(await app.Review()));
    }

    [Theory]
    [InlineData("0.2")]
    [InlineData("1.0")]
    [InlineData("Shards posts.")]
    public async Task A_point_that_the_rubric_does_not_have_is_left_out(string place)
    {
        await using var app = new AiApp();
        app.Server.Says = Marked(place, isMet: true, "Feed cache");

        Assert.Empty(await app.Review());
    }

    [Fact]
    public async Task Words_around_the_marks_do_no_harm()
    {
        await using var app = new AiApp();
        app.Server.Says = $"Here is my review:\n```json\n{Marked("0.1", isMet: true, "Feed cache")}\n```\nGood luck!";

        Assert.Single(await app.Review());
    }

    [Theory]
    [InlineData("")]
    [InlineData("I can't review this.")]
    [InlineData("{\"marks\": [{\"place\": \"0.0\", \"met\"}")]
    [InlineData("{\"marks\": [null, {}]}")]
    [InlineData("{\"marks\": \"all\"}")]
    [InlineData("} {")]
    public async Task An_answer_that_cannot_be_read_marks_nothing(string says)
    {
        await using var app = new AiApp();
        app.Server.Says = says;

        Assert.Empty(await app.Review());
    }

    [Fact]
    public async Task A_server_that_knows_no_schemas_is_asked_without_one()
    {
        await using var app = new AiApp();
        app.Server.KnowsSchemas = false;
        app.Server.Says = Marked("0.1", isMet: true, "Feed cache");

        Assert.Single(await app.Review());
    }

    private static string Marked(string place, bool isMet, string? quotation) =>
        JsonSerializer.Serialize(new { marks = new[] { new { place, met = isMet, quotation } } });
}
