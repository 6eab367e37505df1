using System.Collections.Immutable;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Adds, removes, and marks a question's options.</summary>
public sealed partial class OptionListEditor
{
    private const int InitialCount = 3;

    [Parameter] public RenderFragment<int>? AfterOption { get; set; }

    private int? CorrectIndex => Form.Options.Index()
        .Where(entry => entry.Item.IsCorrect && Form.Kind == QuestionForm.SingleChoice)
        .Select(entry => (int?)entry.Index)
        .FirstOrDefault();

    private bool IsShuffled
    {
        get => !Form.KeepsOrder;
        set => Form.KeepsOrder = !value;
    }

    private protected override ImmutableArray<QuestionFormRow> Rows
    {
        get => Form.Options;
        set => Form.Options = value;
    }

    /// <inheritdoc/>
    protected override void OnInitialized() => Count = Rows.Count(option => option.HasContent) < 2 ? InitialCount : 0;

    private Task SetOnlyCorrect(int? index)
    {
        // The group also reports the values that it's given, and a removed button.
        if (index is null || index == CorrectIndex)
        {
            return Task.CompletedTask;
        }

        Form.SetCorrectOptions([index.Value]);
        return Changed.InvokeAsync();
    }
}
