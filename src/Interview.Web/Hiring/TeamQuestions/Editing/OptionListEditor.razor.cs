using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Adds, removes, and marks a question's options.</summary>
public sealed partial class OptionListEditor
{
    private const int InitialCount = 3;

    private int _count;
    private int? _addedIndex;

    [Parameter, EditorRequired] public required QuestionForm Form { get; set; }

    [Parameter] public EventCallback Changed { get; set; }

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

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        var used = Form.Options.ToList().FindLastIndex(option => option.HasContent) + 1;
        _count = used < 2 ? InitialCount : used;
    }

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

    private void Add()
    {
        _addedIndex = _count;
        _count++;
    }

    private Task Remove(int index)
    {
        Form.RemoveOption(index);
        _count--;
        return Changed.InvokeAsync();
    }
}
