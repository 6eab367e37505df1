using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Web.Library.Answering;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Today;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Progress.Agreement;

/// <summary>Studies at random through the app's forms, and records each step in the model.</summary>
internal sealed class RandomLearner(App app, HttpClient browser, Guid user, Random random, LearnerModel model)
{
    private readonly QuestionBank _bank = app.Services.GetRequiredService<QuestionBank>();
    private readonly RandomSessionPlayer _player = new(app.Services, user, random, model);

    /// <summary>What a learner can do without opening today's list, which would start a plan.</summary>
    public Func<Task>[] FreeSteps => [TakeQuiz, Practice, AnswerStandalone, Read, SolveExercise];

    /// <summary>Opens the next item with lessons, and works through it up to its first question.</summary>
    public async Task FollowList()
    {
        var item = model.MorningList.Items.FirstOrDefault(candidate => !model.IsDone(candidate) && candidate.Activity
            is Activity.Reviews or Activity.NewTopics);
        if (item is null)
        {
            return;
        }

        var url = await Submit("/", "form[action='/today/open']", ("item", item.Key));
        if (url.StartsWith("/today/mistakes/", StringComparison.Ordinal))
        {
            url = await Submit(url, "#next-step");
        }

        while (url.Split('/') is [_, "guides", var subject, var name, var step])
        {
            url = await Submit(url, "#next-step");
            model.Finish($"{subject}/{name}", Enum.Parse<StepKind>(step, ignoreCase: true));
        }

        if (url.Split('?')[0].Split('/', 3) is [_, "questions", var id])
        {
            await browser.Answer(id, ("help", "reveal"));
            model.Answer(_bank.Find(id)!.Draw(0), firstTryCredit: 0);
        }
    }

    private async Task TakeQuiz()
    {
        model.IsInQuiz = true;
        await _player.Play(await browser.StartQuiz(Pick(_bank.Quizzes).Slug, Pick(["exam", "practice"])));
        model.IsInQuiz = false;
        await PlanAgain();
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

    /// <summary>Answers on a question's own page, preferring a review that's due.</summary>
    private async Task AnswerStandalone()
    {
        var question = model.Due.Select(_bank.Find).FirstOrDefault(IsFixedChoice)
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

    /// <summary>Presses Continue on a topic's page, preferring one on today's list.</summary>
    private async Task Read()
    {
        var topic = model.MorningList[Activity.Reviews]?.ToRead.FirstOrDefault() ?? Pick(_bank.Guides).Topic;
        await Submit($"/guides/{topic}", ".topic-header form");

        // Without a plan, only the first reading has a date.
        if ((await LoadDay()).Plan is not null || !model.HasRead(topic))
        {
            model.Finish(topic, StepKind.Read);
        }
    }

    /// <summary>Plans the list from earlier days and today's quizzes. Nothing else today may change it.</summary>
    private async Task PlanAgain()
    {
        var day = await LoadDay();
        var history = day.History with
        {
            Answers = [.. day.History.Answers.Where(answer => answer.Day < day.Date || answer.IsInQuiz)],
            Deeds = [.. day.History.Deeds.Where(deed => deed.Day < day.Date)],
        };
        model.MorningList = Coach.Plan(day.Syllabus, day.Goal, history, day.Date).List;
    }

    private async Task<DailyPlan> LoadDay() =>
        (await app.Services.GetRequiredService<DayReader>().Load(user, TestContext.Current.CancellationToken))!;

    private async Task<string> Submit(string page, string form, params (string Name, string Value)[] fields)
    {
        using var response = await browser.Submit(page, form, fields);
        return response.Target()!;
    }

    private T Pick<T>(IEnumerable<T> options) => random.GetItems(options.ToArray(), 1)[0];
}
