using Interview.Data.Drafts;
using Interview.Data.Hiring.Interviewing;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>A live interview's page: its link, its controls, and the member's own scorecard.</summary>
public sealed partial class ScorecardPage(Scorecards scorecards, LiveInterviewKits kits, FormDrafts drafts)
{
    private LiveInterview? _interview;
    private LiveInterviewKit? _kit;

    /// <summary>The interview's ID.</summary>
    [Parameter] public Guid InterviewId { get; set; }

    [SupplyParameterFromForm(FormName = "scorecard")] private ScorecardForm? Form { get; set; }

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private string? PostedForm => Context.Request.FindPostedForm();

    private string Url => LiveInterviewText.GetUrl(Id, InterviewId);

    private string ScorecardsUrl => $"{LiveInterviewText.GetReportUrl(Id, _interview!.Candidate)}#scorecards";

    private bool IsScorecardPosted => PostedForm == "scorecard";

    /// <summary>
    /// Where the page opens unless its URL says: step 0 is the link, and the last one the recommendation.
    /// </summary>
    private int FirstStep => _interview!.Status switch
    {
        _ when IsScorecardPosted => _interview.Items.Length + 1,
        _ when PostedForm is not null => 0,
        LiveInterviewStatus.Running or LiveInterviewStatus.Ended when HasForm => 1,
        _ => 0,
    };

    // Someone who was taken off the panel while writing still gets their text back.
    private bool HasForm => _interview!.IsOnPanel || IsScorecardPosted;

    /// <inheritdoc/>
    protected override async Task LoadData()
    {
        _kit = await kits.GetForInterview(User, Id, InterviewId);
        var matches = await scorecards.List(User, Id, new(Id: InterviewId));
        _interview = matches?.SingleOrDefault();
        if (_interview is null)
        {
            return;
        }

        Form ??= ScorecardForm.FromScorecard(_interview.OwnScorecard, _interview.Items);
        if (_interview.Key is null && !HasForm)
        {
            Navigation.NavigateTo(ScorecardsUrl);
        }
    }

    private async Task<Result<NextPage>> Submit()
    {
        if (await MergeOtherTabs(Form!, _interview!))
        {
            return new Refusal.Invalid(
                "Not submitted yet: you also saved this scorecard somewhere else. It now has both versions. "
                + "Check it, and submit it again.");
        }

        if (Form!.ToScorecard(_interview!.Items) is not { } scorecard)
        {
            return new Refusal.Invalid("Say whether you'd hire them.");
        }

        var result = await scorecards.Submit(User, Id, InterviewId, scorecard);
        return result.ThenShow(ScorecardsUrl);
    }

    /// <summary>Merges in what other tabs have submitted or saved. Returns whether the form changed.</summary>
    private async Task<bool> MergeOtherTabs(ScorecardForm form, LiveInterview interview)
    {
        var hasChanged = false;
        if (interview.OwnScorecard is { } submitted && submitted.Version != form.Version)
        {
            hasChanged = form.Merge(ScorecardForm.FromScorecard(submitted, interview.Items), interview.Items);
            form.Version = submitted.Version;
        }

        if (await FindDraftOfOtherTab() is { } draft)
        {
            hasChanged |= form.Merge(ScorecardForm.FromDraft(draft, interview.Items), interview.Items);
        }

        return hasChanged;
    }

    /// <summary>Returns the saved draft's text, unless it's the version that this tab submitted.</summary>
    private async Task<string?> FindDraftOfOtherTab()
    {
        if (DraftCleanupMiddleware.FindSubmitted(Context) is not { } submitted)
        {
            return null;
        }

        var (name, number) = submitted;
        var draft = await drafts.Find(User, name);
        return draft is { Text.Length: > 0 } && draft.Number != number ? draft.Text : null;
    }
}
