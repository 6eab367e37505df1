using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Web.Library.Answering;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Explain;
using Interview.Web.Tests.Study.Today;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Progress.Agreement;

/// <summary>Studies at random through the app's forms, and records each step in the model.</summary>
internal sealed class RandomLearner(App app, HttpClient browser, Guid user, Random random, LearnerModel model)
{
    private readonly QuestionBank _bank = app.Services.GetRequiredService<QuestionBank>();
    private readonly RandomSessionPlayer _player = new(app.Services, user, random, model);

    /// <summary>What a learner can do without opening today's list, which would start a plan.</summary>
    public Func<Task>[] FreeSteps => [TakeQuiz, Practice, AnswerStandalone, Decide, Decide, Read, SolveExercise];

    /// <summary>Does ten minutes of today's topics, if the day has any left.</summary>
    public async Task FollowList()
    {
        const string Start = "form:has([value=open-Topics])";
        if ((await browser.Page("/")).QuerySelector(Start) is null)
        {
            return;
        }

        var url = await Submit("/", Start);
        while (url != "/today/summary")
        {
            url = await DoStep(url);
        }
    }

    private async Task<string> DoStep(string url)
    {
        if (url.StartsWith("/explain/", StringComparison.Ordinal))
        {
            return await DecideOn(url["/explain/".Length..]);
        }

        if (url.StartsWith("/questions/", StringComparison.Ordinal))
        {
            var isRight = random.Next(3) > 0;
            await browser.AnswerAt(url, _bank.FindAt(url), isRight);
            model.Answer(_bank.FindAt(url), isRight ? 1 : 0);
        }
        else if (url.Split('/') is [_, "guides", var subject, var name, "read"])
        {
            model.ReadTopics.Add($"{subject}/{name}");
        }

        return await Submit(url, "#next-step");
    }

    /// <summary>Decides on one of a few topics, so that they become solid, and their situations repeat.</summary>
    private Task<string> Decide() => DecideOn(Pick(["replication/quorum", "consensus/zab"]));

    private async Task<string> DecideOn(string topic)
    {
        var (url, situations, holds) = ($"/explain/{topic}", _bank.FindSituations(topic)!, random.Next(5) > 0);
        model.Decide(topic, await browser.FindScript(url, situations), holds);
        return await browser.CompleteTake(url, situations, holds);
    }

    private async Task TakeQuiz()
    {
        model.IsInQuiz = true;
        await _player.Play(await browser.StartQuiz(Pick(_bank.Quizzes).Slug, Pick(["exam", "practice"])));
        model.IsInQuiz = false;
    }

    private async Task Practice()
    {
        model.IsCramming = random.Next(3) == 0;
        var wish = model.IsCramming ? "Cram" : "Best";
        var kind = Pick(["single-choice", "multiple-choice", "order", "match"]);
        await _player.Play(await Submit(
            $"/practice?length=5&wish={wish}&kind={kind}", "form:has([value=start-practice])"));
        model.IsCramming = false;
    }

    /// <summary>Answers on a question's own page, preferring a mistake.</summary>
    private async Task AnswerStandalone()
    {
        var question = model.Missed.Select(_bank.Find).FirstOrDefault(IsFixedChoice)
            ?? Pick(_bank.Questions.Where(IsFixedChoice));
        var isRight = random.Next(3) > 0;
        var hints = random.Next(3);
        var position = OptionPositions.FromResponse(
            question, QuestionCardState.CreateItem(question).OptionOrder, Student.Response(question, isRight));

        var page = await browser.Answer(question.Id, ("answer", position), ("hints", $"{hints}"));

        model.Answer(question, isRight ? 1 : 0, hints);
        Assert.Equal(isRight ? "Correct" : "Not quite", page.QuerySelector(".verdict[data-state]")!.TextContent);

        static bool IsFixedChoice(Question? candidate) => candidate is SingleChoiceQuestion { Family: null };
    }

    private async Task SolveExercise()
    {
        var exercise = _bank.FindExercise(
            model.MorningList[Activity.Code]?.Subjects[0] ?? Pick(_bank.Exercises).Name)!;
        await new Student(app.Services, user).Solve(exercise.Name);
        model.Solve(exercise);
    }

    /// <summary>Presses Continue on a topic's page.</summary>
    private async Task Read()
    {
        var topic = Pick(_bank.Guides).Topic;
        await Submit($"/guides/{topic}", ".topic-header form");
        model.ReadTopics.Add(topic);
    }

    private async Task<string> Submit(string page, string form, params (string Name, string Value)[] fields)
    {
        using var response = await browser.Submit(page, form, fields);
        return response.Target()!;
    }

    private T Pick<T>(IEnumerable<T> options) => random.GetItems(options.ToArray(), 1)[0];
}
