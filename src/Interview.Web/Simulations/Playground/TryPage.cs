using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Interview.Playback.Playground;
using Interview.Web.Shared;
using Interview.Web.Shared.Scheduling;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Simulations.Playground;

/// <summary>The base class for pages that analyze pasted text. They use a form post, not a circuit.</summary>
/// <typeparam name="TResult">The type of the analysis result.</typeparam>
public abstract class TryPage<TResult> : DeferredComponent
    where TResult : class
{
    /// <summary>The current request, which is available because these pages are static.</summary>
    [CascadingParameter]
    public HttpContext Context { get; set; } = null!;

    /// <summary>The name of the example to load.</summary>
    [SupplyParameterFromQuery]
    public string? Example { get; set; }

    /// <summary>The encoded input from a shared link.</summary>
    [SupplyParameterFromQuery]
    public string? Shared { get; set; }

    /// <summary>The one-based position at which to start showing a long result.</summary>
    [SupplyParameterFromQuery]
    public string? Go { get; set; }

    /// <summary>The sample inputs.</summary>
    protected abstract ImmutableArray<TryExample> Examples { get; }

    /// <summary>The form's other fields, which a link holds too.</summary>
    protected abstract ImmutableArray<(string Name, string Value)> Options { get; }

    /// <summary>The text as it was sent.</summary>
    protected string Text { get; private set; } = "";

    /// <summary>The input's error message, if any.</summary>
    protected string? Problem { get; private set; }

    /// <summary>The analysis result, or null if there's no valid input yet.</summary>
    protected TResult? Result { get; private set; }

    /// <summary>The permalink to the result, or null if the input is too long for a URL.</summary>
    protected string? Link { get; private set; }

    /// <summary>The requested one-based start of a long result, or null for the page's default.</summary>
    protected int? From => ParseNumber(GetField(Go, SentGo == "start" ? SentStart : SentGo));

    [SupplyParameterFromForm(Name = "text")]
    private string? SentText { get; set; }

    [SupplyParameterFromForm(Name = "file")]
    private IFormFile? Upload { get; set; }

    [SupplyParameterFromForm(Name = "shared")]
    private string? SentShared { get; set; }

    [SupplyParameterFromForm(Name = "go")]
    private string? SentGo { get; set; }

    [SupplyParameterFromForm(Name = "start")]
    private string? SentStart { get; set; }

    [Inject]
    private ComputationScheduler Scheduler { get; set; } = null!;

    [Inject]
    private TimeProvider Time { get; set; } = null!;

    private bool IsPost => HttpMethods.IsPost(Context.Request.Method);

    /// <summary>Parses and analyzes the input.</summary>
    /// <exception cref="FormatException">The text is malformed or too large; the message says where.</exception>
    protected abstract TResult Check(string text, CancellationToken cancel);

    /// <summary>A value from the posted form, or else from the URL. Empty if it's missing.</summary>
    protected string GetField(string? asked, string? sent) => (IsPost ? sent : asked)?.Trim() ?? "";

    /// <summary>Parses a field as an integer, or returns null.</summary>
    private protected static int? ParseNumber(string text) =>
        int.TryParse(text, NumberStyles.AllowThousands, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Shows what the address asks for, or else the first example.</summary>
    protected override Task OnInitializedAsync()
    {
        if (IsPost)
        {
            return Task.CompletedTask;
        }

        if (Shared is not null)
        {
            return ShowShared(Shared);
        }

        var chosen = Examples.FirstOrDefault(example => example.Name == Example) ?? Examples[0];
        return Show(chosen.Text);
    }

    /// <summary>
    /// Handles the form. An uploaded file takes priority, then a long link from try.js, then the text.
    /// </summary>
    protected async Task Submit()
    {
        if (Upload is not null)
        {
            await ShowUpload(Upload);
        }
        else if (!string.IsNullOrEmpty(SentShared))
        {
            await ShowShared(SentShared);
        }
        else
        {
            await Show(SentText ?? "");
        }
    }

    private async Task ShowUpload(IFormFile file)
    {
        // The typed text stays if the file is refused.
        Text = SentText ?? "";
        if (file.Length is 0 or > TryLimits.MaxFileBytes)
        {
            Problem = file.Length == 0 ? "That file is empty." : TryLimits.TooLargeMessage;
            return;
        }

        var (text, problem) = await UploadedTextReader.Read(file, Context.RequestAborted);
        if (text is null)
        {
            Problem = problem;
            return;
        }

        await Show(text);
    }

    private async Task ShowShared(string encodedText)
    {
        if (UrlTextCodec.Decode(encodedText, UrlTextCodec.MaxFragmentLength, TryLimits.MaxBytes) is { } text)
        {
            await Show(text);
        }
        else
        {
            Problem = "The link is incomplete. Copy the whole URL.";
        }
    }

    private async Task Show(string sent)
    {
        var text = UploadedTextReader.Normalize(sent);
        if (Encoding.UTF8.GetByteCount(text) > TryLimits.MaxBytes)
        {
            Problem = TryLimits.TooLargeMessage;
            return;
        }

        Text = text;
        using var timeout = new CancellationTokenSource(TryLimits.TotalTimeout, Time);
        using var timeoutOrAbort =
            CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, Context.RequestAborted);
        try
        {
            var check = new Computation<(TResult?, string?)>(cancel => (Check(text, cancel), BuildLink(text)))
            {
                TimeLimit = TryLimits.CheckTimeout,
            };
            (Result, Link) = await Scheduler.Run(Requester.From(Context), check, timeoutOrAbort.Token);
        }
        catch (QueueFullException exception)
        {
            Problem = exception.Message;
        }
        catch (OperationCanceledException)
        {
            Problem = "The server is busy. Try again in a moment.";
        }
        catch (FormatException exception)
        {
            Problem = TryPageText.Truncate(exception.Message, maxLength: 400);
        }
    }

    private string? BuildLink(string text)
    {
        var options = Options.Add(("go", From?.ToString(CultureInfo.InvariantCulture) ?? ""))
            .Where(option => option.Value.Length > 0)
            .Select(option => KeyValuePair.Create(option.Name, (string?)option.Value));
        var query = QueryString.Create(options);
        var encodedText = UrlTextCodec.Encode(text, UrlTextCodec.MaxFragmentLength);
        if (encodedText is null)
        {
            return null;
        }

        if (encodedText.Length <= UrlTextCodec.MaxLength)
        {
            return Context.Request.Path + query.Add("shared", encodedText);
        }

        // A text that's too long for the query goes into the fragment, which try.js posts.
        return $"{Context.Request.Path}{query}#shared={encodedText}";
    }
}
