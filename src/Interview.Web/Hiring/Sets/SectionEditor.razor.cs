using System.Collections.Immutable;
using Interview.Data.Teams.Sets;
using Interview.Questions;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Sets;

/// <summary>Edits one section and reports changes to the parent editor, which saves them.</summary>
public sealed partial class SectionEditor
{
    private readonly RowFocusState _focus = new();
    private ElementReference _addButton;

    /// <summary>The section being edited.</summary>
    [Parameter, EditorRequired]
    public required SetSection Section { get; set; }

    /// <summary>The section's zero-based index in the set.</summary>
    [Parameter, EditorRequired]
    public required int Place { get; set; }

    /// <summary>How many sections the set has.</summary>
    [Parameter, EditorRequired]
    public required int Sections { get; set; }

    /// <summary>Supplies the labels for the section's parts.</summary>
    [Parameter, EditorRequired]
    public required SetPartLabels Words { get; set; }

    /// <summary>The team's published questions, and the reserved ones if it gets them.</summary>
    [Parameter, EditorRequired]
    public required ImmutableArray<Question> Own { get; set; }

    /// <summary>The validation errors for the whole set.</summary>
    [Parameter, EditorRequired]
    public required ImmutableArray<SetFault> Faults { get; set; }

    /// <summary>Tests whether a question ID is already in the set.</summary>
    [Parameter, EditorRequired]
    public required Func<string, bool> IsTaken { get; set; }

    /// <summary>Raised with the updated section.</summary>
    [Parameter]
    public EventCallback<SetSection> Changed { get; set; }

    /// <summary>The focus state shared by all sections.</summary>
    [Parameter, EditorRequired]
    public required RowFocusState Followed { get; set; }

    /// <summary>Raised with the index of the section to move and its offset, where positive is down.</summary>
    [Parameter]
    public EventCallback<(int Place, int Step)> Moved { get; set; }

    /// <summary>Raised when the user removes the section.</summary>
    [Parameter]
    public EventCallback Removed { get; set; }

    /// <summary>Opens the question picker for this section.</summary>
    [Parameter]
    public EventCallback PickQuestions { get; set; }

    [Inject]
    private QuestionBank Bank { get; set; } = null!;

    private string FirstModuleSlug => Bank.Topics is [var topic, ..] ? topic.Module.Slug : "";

    private DrawnPart NewDraw => new(Count: 3, FirstModuleSlug, From: 2, To: 4);

    private bool HasQuestionWithOwnPoints =>
        Own.Any(question => question.Points is not null && Section.Parts.Contains(new FixedPart(question.Id)));

    private Task Rename(string? title) => Changed.InvokeAsync(Section with { Title = title ?? "" });

    private Task Move((int Place, int Step) move) => UpdateParts(Section.Parts.MoveItem(move.Place, move.Step));

    private Task Remove(int place)
    {
        var focusing = Task.CompletedTask;
        if (Section.Parts.Length == 1)
        {
            // No neighboring row is left to take the focus.
            focusing = _addButton.FocusAsync().AsTask();
        }

        var updating = UpdateParts(Section.Parts.RemoveAt(place));
        return Task.WhenAll(focusing, updating);
    }

    private Task UpdateParts(ImmutableArray<SetPart> parts) => Changed.InvokeAsync(Section with { Parts = parts });
}
