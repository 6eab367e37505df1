using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Site;

[Collection(nameof(SharedApp))]
public sealed class PlaceTests(App app)
{
    [Fact]
    [Trait("Category", "Slow")]
    public async Task The_right_option_stands_in_no_place_more_often_than_chance_makes_likely()
    {
        var browser = app.CreateClient();
        var indexes = new List<int>();
        var questions = app.Services.GetRequiredService<QuestionBank>().Questions.OfType<ChoiceQuestion>();
        foreach (var question in questions.Where(question => question.Options.Length == 4))
        {
            var page = await browser.Page($"/questions/{question.Id}");
            var right = question.Options.First(option => option.IsRight).Text.Plain;
            indexes.Add(page.QuerySelectorAll(".choice-text").Index()
                .First(shown => Words(shown.Item.TextContent) == Words(right)).Index);
        }

        // With a fair shuffle of 25 questions, the odds that one of four positions exceeds 60% are under 1 in 10,000.
        Assert.InRange(indexes.Count, 25, int.MaxValue);
        Assert.All(indexes.CountBy(index => index), position => Assert.InRange(position.Value, 1, indexes.Count * 0.6));
    }

    private static string Words(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
