using Interview.Questions;
using Interview.Web.Study.Quizzes;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Site.Startup;

public sealed class FirstPageTests
{
    [Fact]
    public async Task The_home_page_and_its_offline_page_parse_only_the_questions_of_the_quiz()
    {
        await using var app = new AppWithOwnBank();
        using var client = app.CreateClient();

        await client.GetStringAsync(new Uri("/", UriKind.Relative), TestContext.Current.CancellationToken);
        await client.GetStringAsync(new Uri("/offline", UriKind.Relative), TestContext.Current.CancellationToken);

        var bank = app.Services.GetRequiredService<QuestionBank>();
        Assert.Equal(bank.FindQuiz(MainQuiz.Slug)!.Questions.Length, bank.ParsedCount);
    }

    /// <summary>Spells the content path differently, so that it doesn't share the other apps' parsed bank.</summary>
    private sealed class AppWithOwnBank : App
    {
        protected override string Content => Path.Combine(base.Content, ".");
    }
}
