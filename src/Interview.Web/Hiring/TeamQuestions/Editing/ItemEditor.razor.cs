using System.Collections.Immutable;
using Interview.Exchange.OwnMarkdown;
using Interview.Questions;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Scheduling;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Keeps a question's form and Markdown in sync, and validates each edit.</summary>
public sealed partial class ItemEditor
{
    private const int FormTab = 0;
    private const int MarkdownTab = 1;

    private static readonly TimeSpan DebounceDelay = TimeSpan.FromMilliseconds(300);

    private ItemValidationResult _validation = ItemValidationResult.Empty;
    private ImmutableArray<(string Shows, string Text)> _examples = [];
    private string _text = "";
    private QuestionForm? _form;
    private int _formVersion;
    private int _tab;
    private int _changeCount;

    /// <summary>The selected example. Null after the first edit, so an example never replaces typed text.</summary>
    private string? _example;

    /// <summary>The team that owns the question.</summary>
    [Parameter, EditorRequired]
    public required Guid TeamId { get; set; }

    /// <summary>The question's ID, which is assigned before the first save.</summary>
    [Parameter, EditorRequired]
    public required string QuestionId { get; set; }

    /// <summary>The initial Markdown.</summary>
    [Parameter, EditorRequired]
    public required string Text { get; set; }

    /// <summary>Whether to open the Markdown tab, even if the form can show the question.</summary>
    [Parameter]
    public bool StartsInMarkdown { get; set; }

    /// <summary>Whether the saved question still needs approval.</summary>
    [Parameter]
    public bool SavesDraft { get; set; }

    /// <summary>Where Cancel leads.</summary>
    [Parameter]
    public string? CancelUrl { get; set; }

    [Inject]
    private ItemValidator Validator { get; set; } = null!;

    [Inject]
    private QuestionBank Bank { get; set; } = null!;

    [Inject]
    private ComputationScheduler Scheduler { get; set; } = null!;

    [Inject]
    private AuthenticationStateProvider Authentication { get; set; } = null!;

    private IEnumerable<SelectOption> Examples =>
        _examples.Select(example => new SelectOption(example.Shows, example.Shows));

    private string CurrentText => _form is { IsEdited: true } ? _form.ToMarkdown() : _text;

    private bool ShowsMissingInput => _tab == FormTab || _text.Length == 0;

    private string? MissingInput => ShowsMissingInput ? _form?.FindMissingInput() : null;

    /// <inheritdoc/>
    protected override Task OnInitializedAsync()
    {
        Load(Text);
        _tab = StartsInMarkdown || _form is null ? MarkdownTab : FormTab;
        if (Text.Length == 0)
        {
            _examples = [("None", ""), .. ItemExamples.List(Bank)];
            _example = _examples[0].Shows;
        }

        return Validate();
    }

    private void Load(string text)
    {
        _text = text;
        _form = QuestionFormParser.Parse(text);
    }

    private Task SelectTab(int tab)
    {
        _text = CurrentText;
        _tab = tab;
        return Validate();
    }

    private Task SelectExample(string name)
    {
        _example = name;
        Load(_examples.First(example => example.Shows == name).Text);
        return Validate();
    }

    private async Task SetText(string? text)
    {
        var isRestoringDraft = _tab == FormTab;
        Load(text ?? "");
        await ValidateAfterPause();
        if (isRestoringDraft)
        {
            // Restoring a draft fills the text and then the fields. The render in between overwrites the fields in the
            // browser, so a new key recreates them.
            _formVersion++;
            if (_form is null)
            {
                _tab = MarkdownTab;
            }
        }
    }

    private Task HandleFormChange()
    {
        _form?.IsEdited = true;
        return ValidateAfterPause();
    }

    private async Task ValidateAfterPause()
    {
        _example = null;
        var change = ++_changeCount;
        await Task.Delay(DebounceDelay);
        if (change == _changeCount)
        {
            await Validate();
        }
    }

    /// <summary>Validates the current text, unless the text changes again while the validation is queued.</summary>
    private async Task Validate()
    {
        var change = ++_changeCount;
        var text = QuestionFormParser.Normalize(CurrentText);
        var showsLineNumbers = _tab == MarkdownTab && FrontMatter.Split(_text).Keys is not null;
        var result = await Schedule(() => change == _changeCount ? Validator.Validate(QuestionId, text) : _validation);
        if (change == _changeCount)
        {
            _validation = showsLineNumbers ? result : result.WithoutLineNumber();
        }
    }

    private async Task<ItemValidationResult> Schedule(Func<ItemValidationResult> validate)
    {
        var author = await Authentication.GetAuthenticationStateAsync().GetVisitorId();
        try
        {
            return await Scheduler.Run(new Requester(author?.ToString()), validate, CancellationToken.None);
        }
        catch (QueueFullException full)
        {
            return ItemValidationResult.Empty with { Problem = full.Message };
        }
    }
}
