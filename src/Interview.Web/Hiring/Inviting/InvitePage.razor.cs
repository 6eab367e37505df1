using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Sets;
using Interview.Playback.Formatting;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Inviting;

/// <summary>The one form that creates an assessment, edits its settings, and invites people to it.</summary>
public sealed partial class InvitePage
{
    private Assessment? _assessment;
    private Assessment? _openTest;
    private QuestionSelection? _selection;
    private IReadOnlyList<SetSummary> _sets = [];
    private IReadOnlyList<string> _kinds = [];
    private AssessmentTerms _terms = null!;
    private TermsForm _termsForm = new();
    private InviteForm _form = InviteForm.Empty;
    private InviteeList _people = new([]);

    /// <summary>The assessment's ID; null for a new one.</summary>
    [Parameter] public Guid? AssessmentId { get; set; }

    [SupplyParameterFromQuery(Name = "set")] private string? SetQuery { get; set; }

    [SupplyParameterFromQuery] private string? Version { get; set; }

    [SupplyParameterFromQuery] private string? Colleagues { get; set; }

    [SupplyParameterFromForm(Name = "set")] private string? SentSet { get; set; }

    [SupplyParameterFromForm(Name = "exercise")] private string? SentExercise { get; set; }

    [Inject] private AssessmentTemplates Templates { get; set; } = null!;

    [Inject] private QuestionSets Sets { get; set; } = null!;

    [Inject] private QuestionSelectionLoader Selections { get; set; } = null!;

    [Inject] private Assessments Assessments { get; set; } = null!;

    [Inject] private InvitationSender Invitations { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    [Inject] private TimeProvider Time { get; set; } = null!;

    private static string ClosingHint =>
        $"{(VisitorLocale.TimeZone is null ? "UTC" : "Your time zone")}. Anyone who starts by then gets the full time.";

    private string LastPathSegment => Context.Request.Path.Value!.TrimEnd('/').Split('/')[^1];

    private bool IsNew => AssessmentId is null;

    private bool IsSettings => LastPathSegment.Equals("terms", StringComparison.OrdinalIgnoreCase);

    private bool IsAssessmentMissing => !IsNew && _assessment is null;

    private bool HasTermsFields => IsNew || IsSettings;

    private bool ShowsInviteeFields => !IsSettings && _sent is null;

    private bool IsDone => _sent is not null || _changes is not null;

    private bool SendsEmails => Invitations.CanSend && _form.WantsEmails;

    private bool ShowsMoreSettings =>
        IsSettings || _hasTermsToReview || SentExercise == "on" || HasChangedInviteeOptions;

    private bool HasChangedInviteeOptions =>
        _form.AreColleagues || InviteForm.ParseMinutes(_form.Extra) != 0 || (Invitations.CanSend && !_form.WantsEmails);

    private string AssessmentUrl => $"{TeamUrl}/assessments/{_assessment?.Id ?? _sent?.Assessment}";

    private AssessmentOffer Offer => Invitations.CreateOffer(Team!, _terms, _kinds);

    private string SubmitLabel => IsSettings ? "Save" : GetInviteLabel();

    /// <inheritdoc/>
    protected override async Task LoadData()
    {
        _form.Colleagues = Colleagues;
        if (AssessmentId is not { } id)
        {
            await LoadNewAssessment();
        }
        else if (await FindAssessment(id) is { } assessment)
        {
            _kinds = await Invitations.ListKinds(User, Id, assessment);
            _terms = assessment.Terms;
            _termsForm = TermsForm.FromTerms(_terms);
            _assessment = assessment;
        }
    }

    private Task<Assessment?> FindAssessment(Guid id) =>
        IsSettings ? Assessments.Find(User, Id, id) : Assessments.FindCurrent(User, Id, id);

    /// <summary>A set has one open test, so people who are invited to the set join it.</summary>
    private async Task JoinOpenTest(Guid set)
    {
        var tests = await Assessments.ListForSet(User, Id, set) ?? [];
        _openTest = tests.FirstOrDefault(test => test.IsCurrent(Time.GetUtcNow()));
        if (_openTest is null)
        {
            return;
        }

        _selection = await Selections.LoadSet(User, Team!, set, _openTest.Version);
        _kinds = _selection?.Kinds ?? [];
        _terms = _openTest.Terms;
        if (SetQuery is not null && HttpMethods.IsGet(Context.Request.Method))
        {
            var query = Colleagues is null ? "" : $"?colleagues={Uri.EscapeDataString(Colleagues)}";
            Navigation.NavigateTo($"{TeamUrl}/assessments/{_openTest.Id}/invite{query}");
        }
    }

    private async Task LoadNewAssessment()
    {
        _sets = [.. (await Sets.ListForTeam(User, Id) ?? []).Where(set => !set.IsArchived)];
        var slugOrSetId = SentSet ?? SetQuery ?? GetDefaultSelection();
        if (Templates.Find(Team!, slugOrSetId) is { } template)
        {
            var chosen = SentExercise == "on" ? template.WithExercise() : template;
            _selection = QuestionSelectionLoader.FromTemplate(chosen, Team!);
        }
        else if (Guid.TryParse(slugOrSetId, out var set))
        {
            var version = slugOrSetId == SetQuery ? FormText.ParseInt(Version) : null;
            _selection = await Selections.LoadSet(User, Team!, set, version);
        }

        if (_selection is not null)
        {
            var draft = _selection.Draft;
            _kinds = _selection.Kinds;
            _terms = TermsForm.CreateDefault(draft.Title, draft.Definition.Minutes, Time.GetUtcNow()) with
            {
                ContactEmail = Team!.Members.FirstOrDefault(member => member.Id == User)?.Email ?? "",
            };
        }

        if (_selection?.SetId is { } selected && Version is null)
        {
            await JoinOpenTest(selected);
        }
    }

    private string? GetDefaultSelection()
    {
        var templates = Templates.ListForTeam(Team!);
        var prefersOwnSet = templates.IsEmpty || Team!.ReviewsSets;
        if (prefersOwnSet && _sets.Count > 0)
        {
            return $"{_sets[0].Id}";
        }

        // Templates are sorted by length, so the default is one of medium length.
        return templates.ElementAtOrDefault(templates.Length / 2)?.Slug;
    }

    private string GetTitle()
    {
        if (IsSettings)
        {
            return "Test settings";
        }

        return IsNew && _sent is not null ? "Your test is ready" : "Invite candidates";
    }

    private string GetInviteLabel()
    {
        if (_form.FindListError(_people) is not null)
        {
            return "Fix the list first";
        }

        if (!SendsEmails)
        {
            return "Create their links";
        }

        var count = _people.People.Length;
        return count == 0 ? "Send invitations" : $"Send {Numbers.Pluralize(count, "invitation")}";
    }

    private string DescribeNextSteps()
    {
        if (IsSettings)
        {
            return "Saving doesn't email anyone. If it would shorten someone's deadline, we ask first.";
        }

        if (!IsNew && _terms.ClosesAt <= Time.GetUtcNow())
        {
            return "This test has closed. No one can start until you reopen it in its settings.";
        }

        if (!Invitations.CanSend)
        {
            return "This site doesn't send emails. You get each link and a message to send.";
        }

        if (!SendsEmails || !_terms.Reminds)
        {
            return "";
        }

        if (CandidateReminders.IsEarlyEnough(_terms, Time.GetUtcNow()))
        {
            return "Anyone who hasn't started gets one reminder, two days before their deadline.";
        }

        return "The deadline is too soon for a reminder.";
    }
}
