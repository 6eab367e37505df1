using System.Collections.Immutable;
using Interview.Data.Code;
using Interview.Data.Questions;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Members;
using Interview.Questions;
using Interview.Web.Shared.Scheduling;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Saves a team's question, unless that would overwrite changes that the author hasn't seen.</summary>
public sealed partial class ItemEditForm
{
    private const string ConflictMessage = "Not saved yet: this question changed while you were editing it. "
        + "Copy what you need from the saved version, then save again to replace it.";

    private string _id = "";
    private string _text = "";

    /// <summary>The content hash of the version that the author is editing, or null for a new question.</summary>
    private string? _basis;

    private string? _conflictingText;
    private string? _problem;
    private ImmutableArray<string> _errors = [];

    /// <summary>The team that owns the question.</summary>
    [Parameter, EditorRequired]
    public required Organization Team { get; set; }

    /// <summary>The question to edit; null for a new one.</summary>
    [Parameter]
    public Question? Stored { get; set; }

    [CascadingParameter]
    private HttpContext Context { get; set; } = null!;

    [SupplyParameterFromForm(Name = "editor")]
    private string? Editor { get; set; }

    [SupplyParameterFromForm(Name = "text")]
    private string? Text { get; set; }

    [SupplyParameterFromForm(Name = "basis")]
    private string? Basis { get; set; }

    [SupplyParameterFromForm(Name = "")]
    private QuestionFormInput? Fields { get; set; }

    [Inject]
    private TeamItems Items { get; set; } = null!;

    [Inject]
    private OwnQuestions Own { get; set; } = null!;

    [Inject]
    private ExerciseProofs Proofs { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private ItemValidator Validator { get; set; } = null!;

    [Inject]
    private ComputationScheduler Scheduler { get; set; } = null!;

    private Guid User => Context.GetMemberId();

    private string ListUrl => $"/teams/{Team.Id}/items";

    private string QuestionUrl => $"{ListUrl}/{ItemIds.ToSlug(_id)}";

    private bool StartsInMarkdown => Text is null ? Context.Request.Query["tab"] == "markdown" : Editor != "form";

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        _id = Stored?.Id ?? Own.NewIds().First();
        _text = ItemText.WithoutId(Stored?.Source ?? "");
        _basis = Stored?.ContentHash;
    }

    private async Task Save()
    {
        _text = Text ?? "";
        if (Stored is not null && Basis is { Length: > 0 })
        {
            _basis = Basis;
        }

        if (ApplyFormFields() is { } problem)
        {
            _problem = $"Not saved. {problem}";
            return;
        }

        var parsed = Own.Parse(_id, ItemText.WithId(_id, QuestionFormParser.Normalize(_text)));
        if (parsed.Question is not { } question)
        {
            _problem = $"Not saved. {parsed.Problem} {parsed.Advice}";
            return;
        }

        _errors = await Verify(question);
        if (!_errors.IsEmpty)
        {
            _problem = "Not saved: this question didn't pass its checks.";
            return;
        }

        _problem = await Store(question);
        if (_problem is null)
        {
            Navigation.NavigateTo(QuestionUrl);
        }
    }

    /// <summary>Updates the text from the form tab, if that was used. Returns what to fix, if anything.</summary>
    private string? ApplyFormFields()
    {
        if (Editor != "form")
        {
            return null;
        }

        var form = QuestionFormParser.Parse(_text);
        if (form is null)
        {
            return null;
        }

        // Reformatting an unchanged question would make it a new version.
        var before = form.ToMarkdown();
        form.Apply(Fields ?? new QuestionFormInput());
        if (form.ToMarkdown() != before || Stored is null)
        {
            _text = form.ToMarkdown();
        }

        return _text.Length > ItemText.MaxLength
            ? $"A question can have up to {PluralText.Format(ItemText.MaxLength, "character", "characters")}."
            : form.FindMissingInput();
    }

    /// <summary>Without approval, saving publishes the question, so its simulation checks have to pass, too.</summary>
    private async Task<ImmutableArray<string>> Verify(Question question)
    {
        var faults = await Proofs.FindFaults(User, question, Context.RequestAborted);
        if (!faults.IsEmpty || Team.ReviewsQuestions)
        {
            return [.. faults.Select(ItemValidator.FormatError)];
        }

        try
        {
            var text = ItemText.WithoutId(question.Source);
            var result = await Scheduler.Run(
                Requester.From(Context), () => Validator.Validate(_id, text), CancellationToken.None);
            return [.. result.Claims.Where(claim => !claim.Holds).Select(claim => claim.Text)];
        }
        catch (QueueFullException full)
        {
            return [full.Message];
        }
    }

    /// <summary>Returns why the question wasn't stored, or null.</summary>
    private async Task<string?> Store(Question question)
    {
        if (_basis is null)
        {
            return DescribeRefusal(await Items.Save(User, Team.Id, question));
        }

        var outcome = await Items.Replace(User, Team.Id, _basis, question);
        if (outcome != TeamOutcome.EditConflict)
        {
            return DescribeRefusal(outcome);
        }

        var current = (await Items.Find(User, Team.Id, _id))?.Question;
        _conflictingText = current is null ? null : ItemText.WithoutId(current.Source);
        if (current is not null)
        {
            _basis = current.ContentHash;
        }

        return ConflictMessage;
    }

    private static string? DescribeRefusal(TeamOutcome outcome) =>
        outcome == TeamOutcome.Succeeded ? null : $"Not saved. {TeamRefusals.DescribeForTeam(outcome)}";
}
