using System.Globalization;
using Interview.Data.Teams.Reports;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Features.Teams.Reports;

/// <summary>Shows whose score a correction changes, or undoing one, and asks before it does.</summary>
public sealed partial class RescorePage
{
    private CorrectionPreview? _preview;
    private int? _undone;

    /// <summary>The hash of the text that candidates were asked.</summary>
    [SupplyParameterFromQuery]
    public string? Text { get; set; }

    /// <summary>The hash of the text that is to mark their answers.</summary>
    [SupplyParameterFromQuery]
    public string? By { get; set; }

    /// <summary>What the team said about each reworded part.</summary>
    [SupplyParameterFromQuery]
    public string[]? Same { get; set; }

    /// <summary>The number of the correction to undo.</summary>
    [SupplyParameterFromQuery]
    public string? Undo { get; set; }

    [Inject]
    private Corrections Corrections { get; set; } = null!;

    private string Back => $"{Address}/questions#{Text}";

    private string Heading => _preview is null ? "Re-score a question"
        : _undone is null ? $"Re-score “{_preview.Title}”"
        : $"Undo re-scoring “{_preview.Title}”";

    /// <inheritdoc/>
    protected override async Task ReadResults()
    {
        _undone = int.TryParse(Undo, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
        var request = new CorrectionRequest(Text ?? "", By ?? "") { Same = SameParts.Read(Same ?? []) };
        _preview = _undone is null
            ? await Corrections.Preview(User, Id, AssessmentId, request)
            : await Corrections.PreviewUndo(User, Id, AssessmentId, request.ContentHash, number);
    }
}
