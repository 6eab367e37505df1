using Interview.Data.Code;
using Interview.Data.Hiring.Sets;
using Interview.Data.Preferences;
using Interview.Data.Sessions;
using Interview.Mocks.Sessions;
using Interview.Playback.Formatting;
using Interview.Web.Library.Questions;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Scores;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Results;

/// <summary>Loads a finished session, and what its score is compared with.</summary>
public sealed partial class ResultPage(QuizSessions sessions, SessionCode code, SavedSettings settings)
{
    private Guid _user;
    private Session? _session;
    private SessionResult? _result;
    private bool _hasMistakes;
    private ScoreComparison? _comparison;
    private DailyPlan? _day;

    [Parameter] public required string Slug { get; set; }
    [Parameter] public Guid SessionId { get; set; }

    [SupplyParameterFromForm(Name = "level")] private string? ChosenLevel { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [Inject] private VisitorDay VisitorDay { get; set; } = null!;
    [Inject] private ScoreComparer Comparer { get; set; } = null!;

    [Inject]
    private VisitorMistakes Mistakes { get; set; } = null!;

    private IEnumerable<SelectOption> Levels
    {
        get
        {
            var levels = Enum.GetValues<InterviewLevel>()
                .Select(level => new SelectOption($"{level}", LevelLabels.GetLabel(level)));
            return _comparison?.Level is null ? levels.Prepend(new SelectOption("", "Not chosen")) : levels;
        }
    }

    private NextStep Next => NextStep.Find(_session!, _day);

    private bool IsQuiz => _session!.Wishes is null && !TrialRuns.IsTrial(Slug);

    private bool OffersStudy => IsQuiz && _result!.Session.Questions.Any(item => item.WasMissed);

    /// <summary>Each exam is drawn anew, so its sections can't be compared with the previous one's.</summary>
    private SessionResult? PreviousWithSameSections => Slug == ExamGenerator.Slug ? null : _comparison?.Previous;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _user = Context.User.GetVisitorId() ?? Guid.Empty;
        var session = await sessions.Find(_user, SessionId);
        if (session is null || session.Quiz != Slug)
        {
            return;
        }

        _session = session;
        if (_session.FinishedAt is null)
        {
            return;
        }

        // Code is still waiting for the judge if the time ran out without an open page.
        if (_session.Items.Any(item => item.Answer is { IsUndecided: true }))
        {
            await code.TryJudge(SessionId);
            _session = await sessions.Find(_user, SessionId) ?? _session;
        }

        _result = new SessionResult(_session);
        var missed = _result.MissedIds;
        _hasMistakes = (await Mistakes.All).Any(question => missed.Contains(question.Id, StringComparer.Ordinal));
        if (!IsQuiz)
        {
            return;
        }

        _day = await VisitorDay.Day;
        if (_day is not null)
        {
            _comparison = await Comparer.Compare(_day, _session);
        }
    }

    private static string DescribeSitting(SessionResult result)
    {
        var mode = result.Session.Mode == QuizMode.Exam ? "Timed" : "Practice";
        return result.Hints == 0 ? mode : $"{mode}, with {Numbers.Pluralize(result.Hints, "hint")}";
    }

    private static IEnumerable<string> ListNotes(SessionResult result)
    {
        if (ScoreText.FormatLost(result.MissedIds.Length, result.Unanswered) is { Length: > 0 } lost)
        {
            yield return $"{lost}.";
        }

        if (result.OpenAnswers > 0)
        {
            yield return $"The score leaves out {Numbers.Pluralize(result.OpenAnswers, "open question")}.";
        }

        if (result.Undecided > 0)
        {
            yield return $"The judge couldn't decide {Numbers.Pluralize(result.Undecided, "answer")}.";
        }

        if (result.Session.Paused > TimeSpan.Zero)
        {
            yield return $"The site was down for {TimeText.FormatDuration(result.Session.Paused)}. "
                + "You got that time back.";
        }
    }

    private async Task<Result<NextPage>> SaveLevel()
    {
        if (_comparison is not null && FormText.ParseEnum<InterviewLevel>(ChosenLevel) is { } level)
        {
            await settings.Save(_user, await settings.Get(_user) with { Level = level });
            _comparison = _comparison with { Level = level };
            StateHasChanged();
        }

        return NextPage.InPlace;
    }
}
