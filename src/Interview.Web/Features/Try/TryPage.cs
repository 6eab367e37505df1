using System.Collections.Immutable;
using System.Text;
using Interview.Web.Components;
using Interview.Web.Features.Scenarios.Search;
using Interview.Web.Features.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Features.Try;

/// <summary>A page on which a visitor pastes a text and reads what follows from it: a form, no circuit.</summary>
/// <typeparam name="TResult">What follows from the text.</typeparam>
public abstract class TryPage<TResult> : DeferredComponent
    where TResult : class
{
    /// <summary>The request, as the pages are static.</summary>
    [CascadingParameter]
    public HttpContext Context { get; set; } = null!;

    /// <summary>The example that the address asks for.</summary>
    [SupplyParameterFromQuery]
    public string? Example { get; set; }

    /// <summary>Texts to begin with.</summary>
    protected abstract ImmutableArray<TryExample> Examples { get; }

    /// <summary>The text that the address asks for; null for an empty field.</summary>
    protected virtual string? Asked => Examples.FirstOrDefault(one => one.Name == Example)?.Text;

    /// <summary>The text as it was sent.</summary>
    protected string Text { get; private set; } = "";

    /// <summary>What is wrong with the text; null where nothing is.</summary>
    protected string? Problem { get; private set; }

    /// <summary>What follows from the text; null before there is one, and where something is wrong with it.</summary>
    protected TResult? Result { get; private set; }

    [SupplyParameterFromForm(Name = "text")]
    private string? SentText { get; set; }

    [Inject]
    private SearchQueue Queue { get; set; } = null!;

    [Inject]
    private TimeProvider Time { get; set; } = null!;

    /// <summary>Reads the text and computes what follows.</summary>
    /// <exception cref="FormatException">The text is malformed or too large; the message says where.</exception>
    protected abstract TResult Check(string text, CancellationToken cancel);

    /// <summary>Shows what the address asks for.</summary>
    protected override Task OnInitializedAsync() =>
        HttpMethods.IsGet(Context.Request.Method) && Asked is { } asked ? Show(asked) : Task.CompletedTask;

    /// <summary>Takes the form.</summary>
    protected Task Submit() => Show((SentText ?? "").TrimStart('\uFEFF').ReplaceLineEndings("\n"));

    private async Task Show(string text)
    {
        Text = text;
        var kilobytes = (Encoding.UTF8.GetByteCount(text) + 1023) / 1024;
        if (kilobytes > TryLimits.KilobytesMax)
        {
            (Text, Problem) = ("", $"The text has {kilobytes} KB; at most {TryLimits.KilobytesMax} KB are read.");
            return;
        }

        using var late = new CancellationTokenSource(TryLimits.PatienceMax, Time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(late.Token, Context.RequestAborted);
        try
        {
            Result = await Queue.Run(
                Context.VisitorKey(), cancel => Check(text, cancel), TryLimits.TimeMax, ended.Token);
        }
        catch (OperationCanceledException)
        {
            Problem = "Many people are trying things now. Please send it again in a moment.";
        }
        catch (FormatException malformed)
        {
            Problem = malformed.Message;
        }
    }
}
