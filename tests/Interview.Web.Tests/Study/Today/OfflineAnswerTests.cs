using System.Net;
using Interview.Data.Learning;
using Interview.Data.Sessions;
using Interview.Practice;
using Interview.Practice.Choosing;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Questions.Kinds.TrueFalse;
using Interview.Web.Library.Answering;
using Interview.Web.Study.Offline;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

public sealed class OfflineAnswerTests(AppWithClock app) : PlanTest(app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_answer_that_is_sent_twice_counts_once_for_the_time_at_which_it_was_given()
    {
        var student = await Start(10);
        var (id, answer) = (Guid.NewGuid(), await Answer(student.User));

        var replies = await Task.WhenAll(Put(id, answer), Put(id, answer));

        Assert.Equal([HttpStatusCode.NoContent, HttpStatusCode.NoContent], replies);
        var kept = Assert.Single(await App.Services.GetRequiredService<AnswerLog>().ListForUser(student.User, Cancel));
        Assert.Equal(1, kept.Score);
        Assert.Equal(App.Now.AddHours(-2), kept.At, TimeSpan.FromMinutes(5));
    }

    [Theory]
    [InlineData("owner", "00000000-0000-0000-0000-000000000001", HttpStatusCode.NotFound)]
    [InlineData("previousTry", "00000000000000000000000000000001", HttpStatusCode.NotFound)]
    [InlineData("content", "changed", HttpStatusCode.UnprocessableEntity)]
    [InlineData("question", "no/such", HttpStatusCode.UnprocessableEntity)]
    [InlineData("parts", null, HttpStatusCode.UnprocessableEntity)]
    public async Task An_answer_of_another_learner_or_to_another_text_is_not_taken(
        string field, string? value, HttpStatusCode status)
    {
        var answer = await Answer((await Start(10)).User);
        var before = await App.Count("attempts");
        answer[field] = value;

        Assert.Equal(status, await Put(Guid.NewGuid(), answer));
        Assert.Equal(before, await App.Count("attempts"));
    }

    [Theory]
    [InlineData("right", 1)]
    [InlineData("hint right", 1)]
    [InlineData("hint hint right", 0.667)]
    [InlineData("wrong right", 0.667)]
    [InlineData("hint wrong hint right", 0.333)]
    [InlineData("wrong", 0)]
    [InlineData("hint reveal", 0)]
    [InlineData("reveal right", 0)]
    [InlineData("right wrong", 1)]
    public async Task The_same_hints_and_tries_count_the_same_as_online(string steps, double score)
    {
        using var otherBrowser = App.CreateClient();
        using var started = await otherBrowser.Submit(Plan, ".interview-form", ("date", In(10)));
        var onlineUser = (await Student.FindLatest(App)).User;
        var offlineUser = (await Start(10)).User;
        var hasRetry = steps.EndsWith("right", StringComparison.Ordinal)
            && steps.Contains("wrong", StringComparison.Ordinal);
        var question = hasRetry ? Bank.Find("concurrency/oversell-one-update")! : await FindListedQuestion(offlineUser);

        await PlayOnline(onlineUser, question, steps.Split(' '));
        await PlayOffline(offlineUser, question, steps.Split(' '));

        var online = await LoadDay(onlineUser);
        var offline = await LoadDay(offlineUser);
        var log = App.Services.GetRequiredService<AnswerLog>();
        var answer = Assert.Single(await log.ListForUser(offlineUser, Cancel));
        Assert.Equal(score, answer.Score, tolerance: 0.01);
        var expected = Assert.Single(await log.ListForUser(onlineUser, Cancel));
        Assert.Equal(expected with { At = answer.At, Seed = answer.Seed }, answer);
        Assert.Equal(
            online.Learner.Answers.Skills[question.Id] with { LastAt = answer.At },
            offline.Learner.Answers.Skills[question.Id]);
        Assert.Equal(DescribeTopic(online), DescribeTopic(offline));

        string DescribeTopic(DailyPlan day) =>
            $"{day.Coached.Progress.GetStanding(question.Topic)} {DayText.DescribeReturn(day, question.Topic)}";
    }

    [Fact]
    public async Task The_text_of_every_card_on_the_offline_page_outlives_an_edit()
    {
        var snapshots = App.Services.GetRequiredService<OfflineSnapshots>();

        var cards = (await Browser.Page("/practice/offline")).QuerySelectorAll("[data-card]");

        Assert.NotEmpty(cards);
        foreach (var shown in cards.Select(card => Bank.Find(card.GetAttribute("data-card")!)!))
        {
            var edited = Bank.Restore(shown.Id, shown.Source + " Edited.");
            Assert.Equal(shown, await snapshots.Find(edited, shown.ContentHash));
        }
    }

    [Fact]
    public void Every_question_with_options_has_an_outcome_that_is_correct() => Assert.All(
        Bank.Questions.Where(question => question is ChoiceQuestion or TrueFalseQuestion),
        question => Assert.Contains(
            "\"verdict\":\"Correct\"",
            new OfflineAnswerKey(QuestionCardState.CreateItem(question.Draw(1))).ToJson(),
            StringComparison.Ordinal));

    /// <summary>Creates an answer with only the fields that the first release's script sends.</summary>
    private static Dictionary<string, object?> CreateAnswer(Guid owner, Question question, bool isRight) => new()
    {
        ["owner"] = owner,
        ["question"] = question.Id,
        ["content"] = question.ContentHash,
        ["seed"] = $"{question.Seed}",
        ["parts"] = OptionPositions
            .FromResponse(question, PracticeOrder.Compute(question), Student.Response(question, isRight)).Split(','),
        ["secondsAgo"] = 7200,
    };

    private async Task<Dictionary<string, object?>> Answer(Guid owner) =>
        CreateAnswer(owner, await FindListedQuestion(owner), isRight: true);

    private async Task<DailyPlan> LoadDay(Guid user) =>
        (await App.Services.GetRequiredService<DayReader>().Load(user, Cancel))!;

    private async Task<Question> FindListedQuestion(Guid user) => (await LoadDay(user)).Syllabus.Topics
        .SelectMany(topic => topic.Questions, (_, question) => Bank.Find(question.Id)!.Draw(1))
        .First(question => question is SingleChoiceQuestion { MaxTries: 3 });

    private async Task PlayOnline(Guid user, Question question, string[] steps)
    {
        var practice = App.Services.GetRequiredService<PracticeSessions>();
        var sessions = App.Services.GetRequiredService<QuizSessions>();
        var chosen = new ChosenQuestion(question, Bank.FindTopic(question.Topic)!.Subject, "");
        var session = await practice.Start(user, new(Wish.Best, 1, [], []), asksConfidence: true, chosen, Cancel);
        var item = (await sessions.Find(user, session, Cancel))!.Items[0];
        var tries = 0;
        foreach (var step in steps)
        {
            var response = Student.Response(question, step == "right");
            Task saved = step switch
            {
                "hint" => practice.RecordHint(user, session, 0, Cancel),
                "reveal" => practice.Reveal(user, session, item, Cancel),
                _ => sessions.Answer(new(user, session, 0, ++tries, response, Confidence.High), Cancel),
            };
            await saved;
        }
    }

    private async Task PlayOffline(Guid user, Question question, string[] steps)
    {
        Guid? id = null;
        foreach (var (index, step) in steps.Index().Where(entry => entry.Item != "hint"))
        {
            var answer = CreateAnswer(user, question, step == "right");
            answer["secondsAgo"] = 0; // after the plan was made
            answer["hints"] = steps.Take(index).Count(earlier => earlier == "hint");
            answer["isRevealed"] = step == "reveal";
            answer["certainty"] = step == "reveal" ? null : Confidence.High;
            answer["previousTry"] = id?.ToString("n");
            id = Guid.NewGuid();
            Assert.Equal(HttpStatusCode.NoContent, await Put(id.Value, answer));
        }
    }

    private async Task<HttpStatusCode> Put(Guid id, Dictionary<string, object?> answer)
    {
        using var reply = await Browser.PutAsJsonAsync($"/practice/offline/answers/{id}", answer, Cancel);
        return reply.StatusCode;
    }
}
