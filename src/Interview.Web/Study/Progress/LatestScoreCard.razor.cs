using Interview.Data.Mocks;
using Interview.Data.Sessions;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Interviews.Report;
using Interview.Web.Study.History;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Results;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Progress;

/// <summary>Loads a learner's complete sittings of the main quiz and of exams.</summary>
public sealed partial class LatestScoreCard(QuestionBank bank, QuizSessions sessions, ShortInterviews interviews)
{
    private ScoreComparison? _latest;
    private DateOnly _latestDay;
    private ScoreChart? _chart;
    private DayResult? _today;

    [CascadingParameter] private DailyPlan Day { get; set; } = null!;
    [Inject] private ScoreComparer Comparer { get; set; } = null!;
    [Inject] private DayText Words { get; set; } = null!;

    private (int From, int To)? Forecast => Day.Coached.ExamRange;

    private MockHistoryItem? LatestMock =>
        Day.ScoredMocks.Where(item => item.Result is { IsFirstTries: true }).MaxBy(item => item.ScoredAt);

    /// <summary>Today's reviews, while they're still to do.</summary>
    private DayItem? Reviews =>
        Day.Coached.IsEnded ? null : Day.List.Left.FirstOrDefault(item => item.Activity == Activity.Reviews);

    /// <summary>The latest result, if it's from today.</summary>
    private SessionResult? TodaysResult => _latestDay == Day.Date ? _latest?.Result : null;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _today = new DayResult(Day, await interviews.ListForUser(Day.User));
        var quizzes = await CompleteRuns.List(sessions, bank, Day.User, MainQuiz.Slug);
        var exams = await CompleteRuns.List(sessions, bank, Day.User, ExamGenerator.Slug);
        var sittings = quizzes.Concat(exams).OrderBy(sitting => sitting.FinishedAt).ToList();
        _chart = ScoreChart.Create(sittings, Day);
        if (sittings.Count == 0)
        {
            return;
        }

        var last = sittings[^1];
        if (await sessions.Find(Day.User, last.Id) is { } session)
        {
            _latest = await Comparer.Compare(Day.User, new SessionResult(session));
            _latestDay = Day.Learner.Answers.GetDay(last.FinishedAt!.Value);
        }
    }

    private static IEnumerable<bool> ListMarks(IEnumerable<SessionItem> questions) =>
        questions.Select(question => question.IsCorrect);

    private static int CountCorrect(IEnumerable<SessionItem> questions) =>
        questions.Count(question => question.IsCorrect);
}
