using System.Globalization;
using Interview.Data.Code;
using Interview.Data.Visitors;
using Interview.Judge;
using Interview.Playback.Playground;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Library.Code.Judging;
using Interview.Web.Library.Questions;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Scheduling;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Code;

/// <summary>The page for a coding exercise. It uses a form post, not a circuit.</summary>
public sealed partial class ExercisePage
{
    private CodeQuestion? _exercise;
    private string _code = "";
    private IReadOnlyList<CodeAttempt> _attempts = [];
    private JudgedCode? _judged;
    private string? _problem;
    private CodeQuestion? _next;
    private Guid? _learner;

    /// <summary>The shared or earlier code that the URL refers to.</summary>
    private JudgedCode? _earlier;

    /// <summary>Why the shared or earlier code can't be shown.</summary>
    private string? _earlierError;

    [Parameter]
    public required string Name { get; set; }

    /// <summary>The encoded source code from a shared link.</summary>
    [SupplyParameterFromQuery]
    public string? Run { get; set; }

    /// <summary>The time of one of the learner's attempts.</summary>
    [SupplyParameterFromQuery]
    public string? Attempt { get; set; }

    [SupplyParameterFromForm(Name = "code")]
    private string? SentCode { get; set; }

    /// <summary>The shared or earlier code that the learner has asked for. It isn't judged again for that.</summary>
    [SupplyParameterFromForm(FormName = ReplaceCodeForm.Name, Name = "code")]
    private string? Replacement { get; set; }

    /// <summary>Set by the script, which has saved the draft itself.</summary>
    [SupplyParameterFromForm(Name = "scripted")]
    private string? Scripted { get; set; }

    [CascadingParameter]
    private HttpContext Context { get; set; } = null!;

    [Inject]
    private QuestionBank Bank { get; set; } = null!;

    [Inject]
    private CodeAttempts Attempts { get; set; } = null!;

    [Inject]
    private CodeDrafts Drafts { get; set; } = null!;

    [Inject]
    private ComputationScheduler Scheduler { get; set; } = null!;

    [Inject]
    private VisitorAccounts Visitors { get; set; } = null!;

    private string Url => QuestionUrls.Get(_exercise!);

    private bool HasPassed => _judged?.Judgment.Verdict == Verdict.Holds;

    private bool HasRun => _judged?.Judgment.Run.IsEmpty == false;

    private bool WasSolved => _attempts.Any(attempt => attempt.Verdict == Verdict.Holds);

    protected override async Task OnInitializedAsync()
    {
        _exercise = Bank.FindExercise(Name);
        var isJudging = HttpMethods.IsPost(Context.Request.Method) && !Context.Request.IsPostOf(TimedExerciseDialog.Id);
        if (_exercise is null || isJudging)
        {
            return;
        }

        _code = _exercise.Start;
        if (Context.User.GetVisitorId() is { } user)
        {
            _attempts = await Attempts.ListRecent(user, _exercise.Id, Context.RequestAborted);
            var draft = await Drafts.Find(user, _exercise, Context.RequestAborted);
            if (draft is not null)
            {
                _code = draft;
            }
            else if (_attempts.Count > 0)
            {
                _code = _attempts[0].Code;
            }
        }

        if (Run is not null)
        {
            await ShowEarlierCode(
                UrlTextCodec.Decode(Run), "This link was cut off or changed, so we can't show its run.");
        }
        else if (Attempt is not null)
        {
            var requested = _attempts.FirstOrDefault(
                attempt => attempt.At.UtcTicks.ToString(CultureInfo.InvariantCulture) == Attempt);
            await ShowEarlierCode(requested?.Code, "That isn't one of your latest attempts.");
        }
    }

    private async Task ShowEarlierCode(string? code, string errorIfMissing)
    {
        if (code is null || _exercise!.Read(code).Response is not { } validCode)
        {
            _earlier = null;
            _earlierError = errorIfMissing;
            return;
        }

        (_earlier, _earlierError) = await JudgeCode(validCode);
    }

    private Task<(JudgedCode? Result, string? Problem)> JudgeCode(string code) =>
        Scheduler.TryRun(
            Requester.From(Context), JudgedCode.CreateComputation(_exercise, code), Context.RequestAborted);

    private async Task Submit()
    {
        var exercise = _exercise!;
        var user = await Context.EnsureVisitor(Visitors);
        _learner = user;
        _code = (SentCode ?? "").Replace("\r\n", "\n", StringComparison.Ordinal);
        var reading = exercise.Read(_code);
        if (Scripted is null && reading.Response is not null)
        {
            await Drafts.Write(user, exercise, _code);
        }

        if (reading.Response is { } code)
        {
            (_judged, _problem) = await JudgeCode(code);
        }
        else
        {
            _judged = null;
            _problem = reading.Problem;
        }

        await RecordAttempt(user, exercise);
        _attempts = await Attempts.ListRecent(user, exercise.Id);
        if (HasPassed)
        {
            var progress = await ExerciseProgress.Load(Bank, Attempts, user);
            _next = progress.FindNextUnsolved(exercise);
        }
    }

    private async Task RecordAttempt(Guid user, CodeQuestion exercise)
    {
        if (_judged is null)
        {
            return;
        }

        // Running the unchanged "Find the bug" code doesn't count as an attempt, and doesn't reveal the bug's name.
        var buggyCode = exercise.Mistakes is [var bug, ..] ? exercise.Read(bug.Code).Response : null;
        if (_judged.Code == buggyCode)
        {
            _judged = _judged with { Mistake = null };
            return;
        }

        await Attempts.Record(user, exercise, _judged.Code, _judged.Judgment.Verdict);
    }
}
