using System.Globalization;
using Interview.Data.Code;
using Interview.Data.Visitors;
using Interview.Judge;
using Interview.Playback.Playground;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Library.Code.Judging;
using Interview.Web.Library.Questions;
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

    /// <summary>The shared or earlier code that the URL refers to.</summary>
    private JudgedCode? _earlier;

    /// <summary>Why that code can't be shown.</summary>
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
        if (_exercise is null || HttpMethods.IsPost(Context.Request.Method))
        {
            return;
        }

        _code = _exercise.Start;
        if (Context.User.GetVisitorId() is { } user)
        {
            _attempts = await Attempts.ListRecent(user, _exercise.Id, Context.RequestAborted);
            _code = await Drafts.Find(user, _exercise, Context.RequestAborted)
                ?? (_attempts is [var last, ..] ? last.Code : _code);
        }

        if (Run is not null)
        {
            await ShowEarlierCode(
                UrlTextCodec.Decode(Run), "This link was cut off or changed, so we can't show its run.");
        }
        else if (Attempt is not null)
        {
            var asked = _attempts.FirstOrDefault(
                attempt => attempt.At.UtcTicks.ToString(CultureInfo.InvariantCulture) == Attempt);
            await ShowEarlierCode(asked?.Code, "That isn't one of your latest attempts.");
        }
    }

    private async Task ShowEarlierCode(string? code, string ifMissing) => (_earlier, _earlierError) =
        code is not null && _exercise!.Read(code).Response is { } read ? await JudgeCode(read) : (null, ifMissing);

    private Task<(JudgedCode? Result, string? Problem)> JudgeCode(string code) =>
        Scheduler.TryRun(
            Requester.From(Context), JudgedCode.CreateComputation(_exercise, code), Context.RequestAborted);

    private async Task Submit()
    {
        var exercise = _exercise!;
        var user = await Context.EnsureVisitor(Visitors);
        _code = (SentCode ?? "").Replace("\r\n", "\n", StringComparison.Ordinal);
        var reading = exercise.Read(_code);
        if (Scripted is null && reading.Response is not null)
        {
            await Drafts.Write(user, exercise, _code);
        }

        (_judged, _problem) = reading.Response is { } code ? await JudgeCode(code) : (null, reading.Problem);

        // Running the code of "Find the bug" as it is neither counts as an attempt nor gives the bug away.
        var given = exercise.Mistakes is [var bug, ..] ? exercise.Read(bug.Code).Response : null;
        if (_judged is not null && _judged.Code == given)
        {
            _judged = _judged with { Mistake = null };
        }
        else if (_judged is not null)
        {
            await Attempts.Record(user, exercise, _judged.Code, _judged.Judgment.Verdict);
        }

        _attempts = await Attempts.ListRecent(user, exercise.Id);
        _next = HasPassed ? (await ExerciseProgress.Load(Bank, Attempts, user)).FindNextUnsolved(exercise) : null;
    }
}
