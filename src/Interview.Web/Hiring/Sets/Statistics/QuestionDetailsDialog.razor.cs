using Interview.Data.Hiring;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Questions;
using Interview.Web.Hiring.Reports;
using Interview.Web.Hiring.Sets.Updating;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.Sets.Statistics;

/// <summary>A question's full statistics, and its corrections with a preview of who is affected.</summary>
public sealed partial class QuestionDetailsDialog
{
    private CorrectionPreview? _preview;

    /// <summary>The previewed correction, or null for an undo.</summary>
    private CorrectionRequest? _request;
    private string _reason = "";
    private string? _error;
    private bool _isSaving;

    [Parameter, EditorRequired] public required SetContext Context { get; set; }
    [Parameter, EditorRequired] public required SetResults Results { get; set; }
    [Parameter, EditorRequired] public required ItemReport Report { get; set; }

    [CascadingParameter] private IMudDialogInstance Dialog { get; set; } = null!;

    [Inject] private Corrections Corrections { get; set; } = null!;
    [Inject] private QuestionSets Sets { get; set; } = null!;
    [Inject] private SetUpdates Updates { get; set; } = null!;
    [Inject] private IDialogService Dialogs { get; set; } = null!;

    private Guid TeamId => Context.Team.Id;

    private Guid TestId => Results.Test!.Id;

    private string ActionLabel => _request switch
    {
        null => "Undo",
        { LeavesOut: true } => "Exclude",
        _ => "Re-score",
    };

    private string Heading => (_preview, _request) switch
    {
        (null, _) => Report.Question.Title,
        (_, null) => $"Undo the last correction of “{Report.Question.Title}”?",
        _ => $"{ActionLabel} “{Report.Question.Title}”?",
    };

    internal static Task Show(IDialogService dialogs, SetContext context, SetResults results, ItemReport report)
    {
        var parameters = new DialogParameters
        {
            [nameof(Context)] = context,
            [nameof(Results)] = results,
            [nameof(Report)] = report,
        };
        var options = new DialogOptions { MaxWidth = MaxWidth.Medium, FullWidth = true };
        return dialogs.ShowAsync<QuestionDetailsDialog>(report.Question.Title, parameters, options);
    }

    private static string DescribeRefusal(CorrectionRequest request) => request switch
    {
        { LeavesOut: true } => "This question can't be excluded: it already is, or it's the only one that counts.",
        { Key: not null } => "Nothing would change. Choose at least one answer, different from the current key.",
        _ => "There's nothing to re-score with. The new text may be waiting for approval, or have changed again.",
    };

    private async Task Start(CorrectionRequest request)
    {
        var isReview = request.CorrectedHash == (Report.Correction?.Text.ContentHash ?? Report.ContentHash);
        if (request is { LeavesOut: false, Key: null } && !isReview && await IsRescoredByUpdate())
        {
            Dialog.Close();
            await UpdateDialog.Show(Dialogs, Context);
            return;
        }

        await Preview(request);
    }

    /// <summary>An edit that can reach this test goes through its update, so later candidates get it too.</summary>
    private async Task<bool> IsRescoredByUpdate()
    {
        var pending = await Updates.FindPending(Context.User, TeamId, Context.Set.Id);
        return pending is not null
            && pending.Tests.Contains(TestId)
            && pending.Edits.Any(edit => edit.QuestionId == Report.Question.Id)
            && pending.Edits.All(edit => edit.Effect != EditEffect.Separate);
    }

    private async Task Preview(CorrectionRequest request)
    {
        _request = request;
        var preview = await Corrections.Preview(Context.User, TeamId, TestId, request);
        if (!ReferenceEquals(request, _request))
        {
            return;
        }

        _preview = preview;
        _request = request with { Choices = [.. preview?.EarlierTexts.Select(text => text.Choice) ?? []] };
        _error = _preview is null ? DescribeRefusal(request) : null;
    }

    private async Task PreviewUndo()
    {
        var number = Report.Correction!.Number;
        _preview = await Corrections.PreviewUndo(Context.User, TeamId, TestId, Report.ContentHash, number);
        _request = null;
        _error = _preview is null ? new TeamRefusal.NotLatestCorrection().Message : null;
    }

    private Task Choose(EarlierTextChoice choice) =>
        Preview(_request! with { Choices = EarlierTextForm.Replace(_request.Choices, choice) });

    private void GoBack()
    {
        _preview = null;
        _error = null;
        _request = null;
    }

    private async Task Confirm()
    {
        _isSaving = true;
        var result = _request is null
            ? await Corrections.Undo(Context.User, TeamId, TestId, Report.ContentHash, Report.Correction!.Number)
            : await Corrections.Apply(Context.User, TeamId, TestId, _request, _reason);
        if (result is TeamRefusal.EditConflict && _request is not null)
        {
            await Preview(_request);
            _error ??= "The test has just changed, so nothing was re-scored. Check this again.";
        }
        else
        {
            await Finish(result.Refusal);
        }

        _isSaving = false;
    }

    private async Task Replace(Question successor)
    {
        var basis = new SetDraft(Context.Set.Title, Context.Set.Draft);
        var changed = basis with { Definition = basis.Definition.ReplaceQuestion(Report.Question.Id, successor.Id) };
        var saved = await Sets.Merge(Context.User, TeamId, Context.Set.Id, basis, changed);
        await Finish(saved is SetSaveResult { Refused: not null } ? new TeamRefusal.EditConflict() : saved.Refusal);
    }

    private async Task Finish(Refusal? refusal)
    {
        if (refusal is not null)
        {
            _error = refusal.Message;
            return;
        }

        await Context.Reload();
        Dialog.Close();
    }
}
