using Interview.Data.Sessions;
using Interview.Playback.Answers;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Simulation.Scenarios;
using Interview.Web.Library.Search;
using Interview.Web.Simulations.Widgets;
using Interview.Web.Study.Explain;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Today;

namespace Interview.Web.Site.Hosting.Warmup;

/// <summary>
/// What the first visitors would otherwise wait for, in the order in which a newcomer needs it. Steps are short, since
/// requests get their turn between them, and none writes to the database.
/// </summary>
internal sealed class WarmupSteps(IServiceProvider services, WarmupClient client, IConfiguration configuration)
{
    private QuestionBank Bank => services.GetRequiredService<QuestionBank>();

    private IEnumerable<Question> QuizQuestions => Bank.FindQuiz(MainQuiz.Slug)?.Questions ?? [];

    /// <summary>The steps that can run before the app has started. Repeating them later costs little.</summary>
    public IEnumerable<Action> ListWithoutDatabase() =>
        [() => _ = QuizQuestions, DrawHomeWidget, .. Bank.ListParseSteps()];

    /// <summary>All steps, for an app that has started.</summary>
    /// <param name="yieldToRequests">Lets a long step wait for requests.</param>
    public IEnumerable<Action> ListAll(Action yieldToRequests) =>
    [
        Wait(() => client.Get("/")),
        Get(MainQuiz.Url),
        Wait(() => services.GetRequiredService<QuizSessions>().Find(Guid.Empty, Guid.Empty)),
        () => RunAnswers(QuizQuestions.Take(1)),
        .. Bank.ListParseSteps(),
        Get("/progress"),
        Get("/scenarios"),
        Get("/scenarios/quorum"),
        Get("/mock"),
        () => services.GetRequiredService<BankSearch>().Build(yieldToRequests),
        Get("/search?q=quorum"),
        CheckContent,
        .. QuizQuestions.Skip(1).Select(question => (Action)(() => RunAnswers([question]))),
        TrainInterviewer,
        .. ListSituationSteps(),
        ReleaseMemory,
    ];

    private static Action Wait(Func<Task> step) => () => step().GetAwaiter().GetResult();

    private Action Get(string url) => Wait(() => client.GetAsLearner(url));

    private void DrawHomeWidget() => services.GetRequiredService<WidgetFrameCache>()
        .CreateModel(FrameKey.Parse(ScenarioCatalog.Find("quorum")!, ""));

    private void RunAnswers(IEnumerable<Question> questions)
    {
        foreach (var question in questions)
        {
            new SituationFactory(Bank, question).Create();
            foreach (var tab in AnswerTab.ListAll(question, tries: []).Where(tab => tab.Run is not null))
            {
                new AnswerWidgetFactory(Bank, question, tab, isFinal: true).Create();
            }
        }
    }

    /// <summary>Weighting a decision runs all of its alternatives. These are the default plan's first ones.</summary>
    private IEnumerable<Action> ListSituationSteps() =>
        from topic in Bank.Ranking
        where topic.Rounds.Contains(PlanLog.DefaultRound)
        select (Action)(() =>
        {
            foreach (var script in Bank.FindSituations(topic.Topic)?.Scripts.Take(2) ?? [])
            {
                services.GetRequiredService<DecisionAnswers>().GetGuessChance(topic.Topic, script.Id);
            }
        });

    /// <summary>Training one interviewer loads the word vectors, intents, and code that all of them use.</summary>
    private void TrainInterviewer()
    {
        if (Bank.Mocks.MinBy(mock => mock.Rank ?? int.MaxValue) is { } mostAsked)
        {
            Bank.Scripts.GetScript(mostAsked).Learn();
        }
    }

    private void CheckContent()
    {
        var counts = $"Questions: {Bank.Questions.Length}. Quizzes: {Bank.Quizzes.Length}.";
        var errors = Bank.Faults.IsEmpty ? "No errors." : $"Errors, listed at /coverage: {Bank.Faults.Length}.";
        configuration.PrintLine($"{counts} {errors}");
    }

    /// <summary>An idle app never triggers a full collection, so it would keep the garbage from parsing.</summary>
    private static void ReleaseMemory() =>
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
}
