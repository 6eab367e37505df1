using Interview.Questions;
using Interview.Web.Hiring.Sets.Adding;
using Interview.Web.Library.Search;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedApp))]
public sealed class QuestionCatalogTests(App app)
{
    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    [Theory]
    [InlineData("coding")]
    [InlineData("Python")]
    public void A_word_for_code_lists_every_exercise_first(string text)
    {
        var found = CreateCatalog().Search(text).TakeWhile(question => question.Kind == "code").ToHashSet();

        Assert.NotEmpty(found);
        Assert.Superset(Bank.Questions.Where(question => question.Kind == "code").ToHashSet(), found);
    }

    [Fact]
    public void A_level_narrows_the_other_words_and_own_questions_come_first()
    {
        var senior = CreateOwn(level: 3);
        var junior = CreateOwn(level: 1);

        var found = CreateCatalog(junior, senior).Search("kafka senior").ToList();

        Assert.Contains(senior, found.TakeWhile(question => Bank.Find(question.Id) is null));
        Assert.DoesNotContain(junior, found);
        Assert.Equal(3, found.First(question => Bank.Find(question.Id) is not null).Level);
    }

    [Theory]
    [InlineData("replication", "3", "NotPublic", true)]
    [InlineData("replication/quorum", "", "Own", true)]
    [InlineData("messaging", "", "", false)]
    [InlineData("", "4", "", false)]
    [InlineData("", "", "Public", false)]
    [InlineData("", "", "Reserved", false)]
    public void Every_filter_has_to_match(string topic, string level, string visibility, bool matches)
    {
        var filter = new QuestionFilter(Bank) { Topic = topic, Level = level, Visibility = visibility };

        Assert.Equal(matches, filter.Matches(CreateOwn(level: 3)));
    }

    private Question CreateOwn(int level) => Bank.Restore("own/a", $"""
        ---
        id: own/a
        title: Kafka
        kind: true-false
        topic: replication/quorum
        level: {level}
        answer: true
        ---
        Kafka replicates partitions.
        """);

    private QuestionCatalog CreateCatalog(params Question[] own) =>
        new(Bank, app.Services.GetRequiredService<BankSearch>(), own);
}
