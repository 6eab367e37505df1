using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;

namespace Interview.Web.Shared.Forms;

public sealed partial class PostForm(NavigationManager navigation)
{
    private EditContext _context = null!;
    private Refusal? _refusal;

    /// <summary>Tells the form from the others on its page. In a list, it includes the row's ID.</summary>
    [Parameter, EditorRequired] public required string Name { get; set; }

    /// <summary>Runs the command, and returns the next page or the reason why nothing changed.</summary>
    [Parameter, EditorRequired] public required Func<Task<Result<NextPage>>> OnSubmit { get; set; }

    /// <summary>The bound fields, if they have validation attributes. They're checked before the command.</summary>
    [Parameter] public object? Model { get; set; }

    /// <summary>Whether the next page is patched into this one. It then can't be a page with MudBlazor.</summary>
    [Parameter] public bool Enhance { get; set; }

    /// <summary>Whether the command recognizes a repeated press by itself, which saves two writes.</summary>
    [Parameter] public bool IsRepeatable { get; set; }

    /// <summary>Whether a script of its own sends the form, so that forms.js leaves it alone.</summary>
    [Parameter] public bool IsSentByScript { get; set; }

    /// <summary>Whether a field has <c>autofocus</c> after a refusal, so that the message doesn't take it.</summary>
    [Parameter] public bool FocusesField { get; set; }

    /// <summary>What comes before the message of a refusal.</summary>
    [Parameter] public RenderFragment? Heading { get; set; }

    /// <summary>Shows a refusal in another way than as a message.</summary>
    [Parameter] public RenderFragment<Refusal>? RefusalContent { get; set; }

    [Parameter] public RenderFragment? ChildContent { get; set; }

    [Parameter(CaptureUnmatchedValues = true)] public IReadOnlyDictionary<string, object>? Attributes { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    [CascadingParameter] private ITempData TempData { get; set; } = null!;

    protected override void OnInitialized() => _context = new EditContext(Model ?? new object());

    private void ShowErrors() =>
        _refusal = new Refusal.Invalid(string.Join(' ', _context.GetValidationMessages()));

    private async Task Submit()
    {
        var result = await OnSubmit();
        _refusal = result.Refusal;
        if (result is not NextPage next)
        {
            return;
        }

        if (next.IsInPlace)
        {
            RepeatedPressMiddleware.NoteSuccess(Context);
            return;
        }

        var url = next.Url ?? Context.Request.Path + Context.Request.QueryString;
        if (next.Notice is { } notice)
        {
            FormNotice.Store(TempData, navigation.ToAbsoluteUri(url), next.IsWarning ? "warning" : "right", notice);
        }

        navigation.NavigateTo(url);
    }
}
