using System.Globalization;
using Interview.Data.Teams.Reports;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Reports;

/// <summary>Previews the score changes from applying or undoing a correction, and asks for confirmation.</summary>
public sealed partial class RescorePage
{
    private CorrectionPreview? _preview;
    private int? _undoNumber;

    /// <summary>The hash of the text that candidates were asked.</summary>
    [SupplyParameterFromQuery]
    public string? Text { get; set; }

    /// <summary>The hash of the question version to grade the answers against.</summary>
    [SupplyParameterFromQuery]
    public string? By { get; set; }

    /// <summary>The team's mapping from old parts to reworded parts.</summary>
    [SupplyParameterFromQuery]
    public string[]? Same { get; set; }

    /// <summary>The indexes of the options to accept as correct.</summary>
    [SupplyParameterFromQuery]
    public string[]? Key { get; set; }

    /// <summary><c>out</c> to exclude the question from scoring.</summary>
    [SupplyParameterFromQuery]
    public string? Leave { get; set; }

    /// <summary>The number of the correction to undo.</summary>
    [SupplyParameterFromQuery]
    public string? Undo { get; set; }

    [Inject]
    private Corrections Corrections { get; set; } = null!;

    private string BackUrl => $"{Address}/questions#{Text}";

    private bool HasPartMapping => Same is { Length: > 0 };

    private bool IsExcluding => Leave == "out";

    /// <inheritdoc/>
    protected override async Task LoadResults()
    {
        var isUndo = int.TryParse(Undo, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        _undoNumber = isUndo ? number : null;
        var request = CorrectionInput.ToRequest(Text, By, Same ?? [], Key ?? [], Leave);
        _preview = _undoNumber is null
            ? await Corrections.Preview(User, Id, AssessmentId, request)
            : await Corrections.PreviewUndo(User, Id, AssessmentId, request.ContentHash, number);
    }

    private string GetActionLabel()
    {
        if (_undoNumber is not null)
        {
            return "Undo";
        }

        return IsExcluding ? "Exclude" : "Re-score";
    }

    private string GetHeading()
    {
        if (_preview is null)
        {
            return "Re-score a question";
        }

        return _undoNumber is null
            ? $"{GetActionLabel()} “{_preview.Title}”"
            : $"Undo the last correction of “{_preview.Title}”";
    }

    private string DescribeMissingPreview()
    {
        if (IsExcluding)
        {
            return "This question can't be excluded: it already is, or it's the only one that counts.";
        }

        if (By is null && Undo is null)
        {
            return "Nothing would change. Choose at least one answer, different from the current key.";
        }

        return "There's nothing to re-score here. The question may have changed in the meantime.";
    }
}
