using Interview.Judge;
using Interview.Playback.Playground;
using Interview.Web.Library.Code.Judging;
using Interview.Web.Shared.Scheduling;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Code.Playground;

/// <summary>Judges a file that has a check of its own: a form, no circuit, and nothing stored.</summary>
public sealed partial class CodeTryPage
{
    private const string Url = "/try/code";
    private const char ByteOrderMark = '\uFEFF';

    private string _code = "";
    private JudgedCode? _judged;
    private string? _problem;

    /// <summary>The name of an example.</summary>
    [SupplyParameterFromQuery]
    public string? Example { get; set; }

    /// <summary>The encoded source code from a shared link.</summary>
    [SupplyParameterFromQuery]
    public string? Run { get; set; }

    [SupplyParameterFromForm(Name = "code")]
    private string? SentCode { get; set; }

    [SupplyParameterFromForm(Name = "file")]
    private IFormFile? Upload { get; set; }

    [CascadingParameter]
    private HttpContext Context { get; set; } = null!;

    [Inject]
    private ComputationScheduler Scheduler { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private bool HasRun => _judged?.Judgment.Run.IsEmpty == false;

    protected override async Task OnInitializedAsync()
    {
        _code = (CodeExamples.All.FirstOrDefault(example => example.Name == Example) ?? CodeExamples.All[0]).Text;
        if (Run is null || HttpMethods.IsPost(Context.Request.Method))
        {
            return;
        }

        if (UrlTextCodec.Decode(Run) is { } shared)
        {
            await RunCode(shared);
        }
        else
        {
            _problem = "This link was cut off or changed, so we can't show its run.";
        }
    }

    private async Task Submit()
    {
        _code = SentCode ?? "";
        if (Upload is null)
        {
            await RunCode(_code);
            return;
        }

        var (code, problem) = await UploadedCode.Read(Upload, Context.RequestAborted);
        _problem = problem;
        if (code is not null)
        {
            await RunCode(code);
        }
    }

    private async Task RunCode(string text)
    {
        _code = text.TrimStart(ByteOrderMark).Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');
        var length = _code.TrimEnd().Length;
        if (length == 0)
        {
            _problem = "Paste your code first.";
            return;
        }

        if (length > CodeJudge.MaxBytes)
        {
            _problem = "The code is longer than 20,480 characters. Shorten it.";
            return;
        }

        var computation = JudgedCode.CreateComputation(exercise: null, _code);
        (_judged, _problem) = await Scheduler.TryRun(Requester.From(Context), computation, Context.RequestAborted);
    }
}
