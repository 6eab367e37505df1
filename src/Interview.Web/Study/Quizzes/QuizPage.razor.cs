using Interview.Data.Sessions;
using Interview.Playback.Answers;
using Interview.Questions;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Results;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Quizzes;

/// <summary>Loads a quiz for its start page, with the learner's running session and earlier scores.</summary>
public sealed partial class QuizPage
{
    private Quiz? _quiz;
    private Session? _running;
    private ScoreComparison? _latest;

    [Parameter] public required string Slug { get; set; }

    /// <summary>With <c>exam</c>, the button for a timed sitting is the primary one.</summary>
    [SupplyParameterFromQuery] public string? Mode { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [Inject] private QuestionBank Bank { get; set; } = null!;
    [Inject] private QuizSessions Sessions { get; set; } = null!;
    [Inject] private CurrentLearner Learner { get; set; } = null!;

    [Inject] private VisitorDay VisitorDay { get; set; } = null!;

    [Inject] private ScoreComparer Comparer { get; set; } = null!;

    private bool SuggestsExam => Mode == "exam";

    /// <summary>Whether more than half of the questions can show how an answer plays out.</summary>
    private bool IsMostlyRunnable => _quiz!.Questions.Count(AnswerTab.CanRun) * 2 > _quiz.Questions.Length;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _quiz = Bank.FindQuiz(Slug);

        // The form always leads to another page, so it doesn't wait for the scores.
        if (_quiz is null || HttpMethods.IsPost(Context.Request.Method))
        {
            return;
        }

        var state = await Learner.GetState();
        if (state is null)
        {
            return;
        }

        if (state.HasUnfinishedSession && await Sessions.FindRunning(state.User, Slug) is { } id)
        {
            _running = await Sessions.Find(state.User, id);
        }

        if (state.HasAnswers && await VisitorDay.Day is { } day)
        {
            _latest = await Comparer.CompareLatest(day, Slug);
        }
    }

    private static string? GetButtonClass(bool isSuggested) => isSuggested ? "primary" : null;
}
