using System.Text.RegularExpressions;
using Interview.Architecture.Tests;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Leaks;
using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Visitors;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Open;
using Interview.Web.Tests.Hiring.Assessing;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedApp))]
public sealed partial class ModelAnswerMatchTests(App app, ITestOutputHelper output)
{
    private const string TopUp = "failures/top-up-without-an-answer";

    private const string OwnWords =
        "A timeout doesn't tell us whether the card was charged, so I wouldn't show an error. I'd save the top-up as "
        + "pending with an idempotency key before calling, and retry with the same key and backoff. If the provider "
        + "stays quiet, the user sees that the payment is pending, and a background job asks the provider later and "
        + "credits the balance exactly once. We should alert if something is pending for too long.";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private QuestionBank Bank => Get<QuestionBank>();

    [Fact]
    public void Copied_prose_is_flagged_even_after_light_edits()
    {
        var questions = Bank.Questions.Concat(Bank.ReservedQuestions).OfType<OpenQuestion>().ToList();

        Assert.Equal(1, GetRate(questions, question => [question.ModelAnswer.Plain]));
        Assert.Equal(1, GetRate(questions, question => [ReplaceEverySeventhWord(question.ModelAnswer.Plain)]));
        Assert.Equal(0, GetRate(questions, question => [$"{question.Prompt.Plain} {question.Explanation.Plain}"]));

        static string ReplaceEverySeventhWord(string text) =>
            string.Join(' ', text.Split(' ').Select((word, index) => index % 7 == 6 ? "basically" : word));
    }

    [Fact]
    public void Copied_code_is_flagged_even_with_other_names_and_independent_code_rarely_is()
    {
        var exercises = Bank.Questions.Concat(Bank.ReservedQuestions).OfType<CodeQuestion>().ToList();

        var copied = GetRate(exercises, exercise => [exercise.Solutions[0].Code]);
        var renamed = GetRate(exercises, exercise => [RenameVariables(exercise.Solutions[0].Code)]);
        var independent = GetRate(Bank.Exercises, ListIndependentSolutions);

        Assert.Equal(1, copied);
        Assert.Equal(1, renamed);
        Assert.InRange(independent, 0, 0.05);
        Assert.Equal(0, GetRate(exercises, exercise => [exercise.Start]));
    }

    [Fact]
    public async Task The_list_flags_who_pasted_the_answer_to_another_question()
    {
        var team = await HiringTeam.Create(
            app.Services, HiringTeam.Terms, "reserved/backend-written/closing-an-account");
        var copier = await Answer(team, Bank.Find(TopUp)!.RightAnswer.Plain);
        var honest = await Answer(team, OwnWords);

        Assert.Equal([copier], await team.ListFlagged(copier, honest));
        Assert.Empty(await team.ListFlagged(honest));
    }

    private static string RenameVariables(string code)
    {
        var names = AssignmentRegex().Matches(code).Select(match => match.Groups["name"].Value).ToList();
        return WordRegex().Replace(code, word => names.Contains(word.Value) ? $"my_{word.Value}" : word.Value)
            .Replace(":\n", ":  # my own idea\n", StringComparison.Ordinal);
    }

    private static IEnumerable<string> ListIndependentSolutions(CodeQuestion exercise) => File
        .ReadAllText(Path.Combine(Repository.Root, "tests", "Interview.Judge.Tests", "Styles", $"{exercise.Name}.md"))
        .Split("\n## Right").Skip(1).Select(section => section.Split("```")[1]["python".Length..]);

    [GeneratedRegex(@"(?<name>\w+) = ", RegexOptions.NonBacktracking)]
    private static partial Regex AssignmentRegex();

    [GeneratedRegex(@"\w+", RegexOptions.NonBacktracking)]
    private static partial Regex WordRegex();

    private double GetRate<T>(IEnumerable<T> questions, Func<T, IEnumerable<string>> listAnswers)
        where T : Question
    {
        var matches = questions.SelectMany(listAnswers, Get<ModelAnswerMatches>().Find).ToList();
        var flagged = matches.Count(match => match is not null);
        output.WriteLine($"Flagged {flagged} of {matches.Count}.");
        return (double)flagged / matches.Count;
    }

    private async Task<Guid> Answer(HiringTeam team, string text)
    {
        var browser = await Get<VisitorAccounts>().Create(Cancel);
        var candidate = (await Get<AssessmentSeats>().Start((await team.Invite()).Key, browser, Cancel)).Succeeded();
        var (learner, session) = (await Get<AssessmentSeats>().Find(browser, candidate, Cancel))!;
        await Get<QuizSessions>().Answer(new Submission(learner, session, 0, 1, $"\n{text}", Confidence: null), Cancel);
        await Get<QuizSessions>().Finish(learner, session, Cancel);
        return candidate;
    }

    private T Get<T>()
        where T : notnull => app.Services.GetRequiredService<T>();
}
