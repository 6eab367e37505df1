using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Exchange.OwnMarkdown;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>A question's history, where members restore a text, comment, send it back, or retire it.</summary>
public sealed partial class TeamQuestionHistoryDialog(TeamQuestionStore questionStore, TeamQuestionHistories histories)
{
    private IReadOnlyDictionary<string, string> _texts = new Dictionary<string, string>(StringComparer.Ordinal);
    private TeamQuestion? _latest;
    private string? _problem;
    private string? _readHash;
    private string _comment = "";

    [Parameter, EditorRequired] public required Team Team { get; set; }

    [Parameter, EditorRequired] public Guid User { get; set; }

    /// <summary>The question as its page has it, which may lack a colleague's newest edit.</summary>
    [Parameter, EditorRequired] public required TeamQuestion Opened { get; set; }

    /// <summary>Whether other sets share the question, so that the editor asks before it restores a text.</summary>
    [Parameter] public bool NeedsScope { get; set; }

    [CascadingParameter] private IMudDialogInstance Dialog { get; set; } = null!;

    private TeamQuestion TeamQuestion => _latest ?? Opened;

    private bool CanRestore => Team.Role.Allows(TeamRight.Curate) && TeamQuestion.State != TeamQuestionState.Retired;

    /// <summary>Opens the dialog, and returns the text to restore, if any.</summary>
    internal static async Task<string?> Show(
        IDialogService dialogs, Team team, Guid user, TeamQuestion teamQuestion, bool needsScope = false)
    {
        var parameters = new DialogParameters
        {
            [nameof(Team)] = team,
            [nameof(User)] = user,
            [nameof(Opened)] = teamQuestion,
            [nameof(NeedsScope)] = needsScope,
        };
        var options = new DialogOptions { MaxWidth = MaxWidth.Small, FullWidth = true };
        var dialog = await dialogs.ShowAsync<TeamQuestionHistoryDialog>(
            teamQuestion.Question.Title, parameters, options);
        return (await dialog.Result)?.Data as string;
    }

    /// <inheritdoc/>
    protected override Task OnInitializedAsync() => Load();

    /// <summary>Leaves out the keys that say nothing about what's asked.</summary>
    private static string Summarize(string source)
    {
        var (keys, body) = FrontMatter.Split(source);
        var answer = keys?.Get("answer") is { Length: > 0 } key ? $"\n\nAnswer: {key}" : "";
        return $"{keys?.Get("title")}\n\n{body.Trim()}{answer}".Trim();
    }

    private async Task Load()
    {
        var latest = await questionStore.Find(User, Team.Id, Opened.Question.Id);
        _texts = await histories.ListTexts(User, Team.Id, Opened.Question.Id) ?? _texts;
        _latest = latest;
    }

    private string? FindReviewedText()
    {
        var earlierRequest = TeamQuestion.Events.LastOrDefault(questionEvent =>
            questionEvent.Step == ReviewStep.SentToReview
                && questionEvent.ContentHash != TeamQuestion.Question.ContentHash);
        return _texts.GetValueOrDefault(earlierRequest?.ContentHash ?? "");
    }

    private async Task Restore(TeamQuestionEvent written)
    {
        if (NeedsScope)
        {
            Dialog.Close(_texts[written.ContentHash]);
            return;
        }

        await Finish(await histories.Restore(
            User, Team.Id, TeamQuestion.Question.Id, TeamQuestion.LatestSource, written.ContentHash));
    }

    // A step applies to the text that the member has read on the page.
    private async Task Apply(ReviewStep step) =>
        await Finish(await questionStore.ApplyStep(
            User, Team.Id, TeamQuestion.Question.Id, _readHash ?? Opened.Question.ContentHash, step, _comment));

    private async Task Finish(Result<Done> result)
    {
        if (result is Done)
        {
            Dialog.Close();
            return;
        }

        _problem = result.Refusal?.Message;
        await Load();
        _readHash = TeamQuestion.Question.ContentHash;
    }
}
