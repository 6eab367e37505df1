using AngleSharp.Dom;
using Interview.Questions.Kinds.TrueFalse;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Today;

namespace Interview.Web.Tests.Study;

/// <summary>From Practice through a subject and a topic to a list, and through that list.</summary>
public sealed class QuestionListTests(AppWithClock app) : PlanTest(app)
{
    private const string Cap = "/questions?topic=failures/cap";
    private const string Missed = "/questions?status=missed";

    [Fact]
    public async Task The_four_core_subjects_come_first()
    {
        var practice = await Browser.Page("/practice");
        var all = await ListIds("/questions");

        Assert.Equal(
            ["Concurrency and locks", "Replication and quorums", "Failures and CAP", "Consensus"],
            practice.QuerySelectorAll(".core-subject h2").Select(Text));
        Assert.Equal(
            ["concurrency", "replication", "failures", "consensus", "ordering"],
            all.Select(id => Bank.FindTopic(Bank.Find(id)!.Topic)!.Subject.Slug).Distinct().Take(5));
    }

    [Fact]
    public async Task Every_quiz_can_be_reached_from_Practice()
    {
        var practice = await Browser.Page("/practice");
        var reached = ListLinks(practice, "a[href^='/quiz/']");
        foreach (var subject in ListLinks(practice, "a[href^='/guides/']"))
        {
            reached.AddRange(ListLinks(await Browser.Page(subject), "a[href^='/quiz/']"));
        }

        Assert.Equal(Bank.Quizzes.Select(quiz => $"/quiz/{quiz.Slug}").Append("/quiz/exam").Order(), reached.Order());
    }

    [Fact]
    public async Task A_subject_leads_to_a_topic_whose_steps_and_questions_link_back()
    {
        const string Topic = "/guides/failures/cap";
        Assert.Contains(Topic, ListLinks(await Browser.Page("/guides/failures"), ".topic-row a"));

        var parts = ListLinks(await Browser.Page(Topic), ".topic-steps li + li a");

        Assert.Equal(["guides", "questions", "explain"], parts.Select(url => url.Split('/')[1]));
        foreach (var part in parts)
        {
            Assert.Contains(Topic, ListLinks(await Browser.Page(part), "a"));
        }
    }

    [Fact]
    public async Task Next_goes_through_a_topic_easiest_first_and_then_back_to_it()
    {
        var asked = await FollowNext(Cap, isRight: false);

        Assert.Equal(await ListIds(Cap), asked);
        Assert.Equal(10, asked.Count);
        Assert.Equal(asked.Select(id => Bank.Find(id)!.Level).Order(), asked.Select(id => Bank.Find(id)!.Level));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task The_list_of_misses_neither_skips_nor_repeats(bool isRight)
    {
        var misses = await Miss(count: 5);

        var asked = await FollowNext(Missed, isRight);

        Assert.Equal(misses.Order(), asked.Order());
        Assert.Equal(isRight ? 0 : 5, (await ListIds(Missed)).Count);
    }

    [Fact]
    public async Task A_short_list_is_practiced_whole_and_leads_back_to_itself()
    {
        var student = await Start(10);

        var session = await student.GetSession(await Practice(Cap));

        Assert.Equal(await ListIds(Cap), session.Wishes!.Questions);
        Assert.Equal(Cap, Uri.UnescapeDataString(session.Wishes.ReturnUrl!));
    }

    [Fact]
    public async Task The_next_ten_of_a_long_list_get_further_even_after_misses()
    {
        const string Subject = "/questions?topic=failures";
        var student = await Start(10);
        student.Misses = _ => true;
        var first = (await student.Practice(await Practice(Subject))).Wishes!.Questions;

        var second = (await student.GetSession(await Practice(Subject))).Wishes!.Questions;

        Assert.Equal(20, first.Union(second, StringComparer.Ordinal).Count());
        Assert.Equal(second.Select(id => Bank.Find(id)!.Level).Order(), second.Select(id => Bank.Find(id)!.Level));
    }

    [Theory, InlineData("//example.com"), InlineData("https://example.com/questions?status=missed")]
    public async Task A_list_never_leads_to_another_site(string list)
    {
        var page = await Browser.Page($"/questions/failures/cap-cut-off-side?list={Uri.EscapeDataString(list)}&at=x");

        Assert.StartsWith("/questions", ListLinks(page, ".quiz-bar a")[0], StringComparison.Ordinal);
    }

    private static List<string> ListLinks(IParentNode page, string selector) =>
        [.. page.QuerySelectorAll(selector).Select(link => link.GetAttribute("href")!)];

    private static string GetId(string url) => url.Split('?')[0]["/questions/".Length..];

    private Task<string> Practice(string list) => Send(list, "form:has([value=practice-list])");

    /// <summary>Lists all pages of a list, without its coding exercises.</summary>
    private async Task<List<string>> ListIds(string list)
    {
        var ids = new List<string>();
        for (var url = list; url is not null;)
        {
            var page = await Browser.Page(url);
            ids.AddRange(ListLinks(page, ".question-row a[href^='/questions/']").Select(GetId));
            url = ListLinks(page, "a[rel=next]").FirstOrDefault();
        }

        return ids;
    }

    private async Task<List<string>> Miss(int count)
    {
        var ids = Bank.Questions.Where(question => question is TrueFalseQuestion { Family: null })
            .Take(count)
            .Select(question => question.Id)
            .ToList();
        foreach (var id in ids)
        {
            await Browser.Answer(id, ("help", "reveal"));
        }

        return ids;
    }

    /// <summary>Opens a list's first question, and presses Next until it leads back to the list.</summary>
    private async Task<List<string>> FollowNext(string list, bool isRight)
    {
        var total = (await ListIds(list)).Count;
        var asked = new List<string>();
        var url = ListLinks(await Browser.Page(list), ".question-row a")[0];
        while (Uri.UnescapeDataString(url) != list)
        {
            asked.Add(GetId(url));
            var answer = isRight
                ? ("answer", Student.Response(Bank.Find(GetId(url))!, isRight: true))
                : ("help", "reveal");
            using var response = await Browser.Submit(url, "main form", answer);
            var page = await response.Page();
            Assert.Equal($"{asked.Count} of {total}", page.Read(".quiz-bar .aside"));
            url = ListLinks(page, ".question-actions .primary")[0];
        }

        return asked;
    }
}
