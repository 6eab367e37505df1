using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Sets;
using Interview.Questions;
using Interview.Web.Hiring.Sets.Picking;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Quizzes;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using MudBlazor;

namespace Interview.Web.Hiring.Sets;

/// <summary>Holds the draft of a question set, and saves each change.</summary>
public sealed partial class SetEditor
{
    private const int DefaultMinutes = 30;

    private readonly RowFocusState _focus = new();
    private Guid _user;
    private DatabaseRetryPolicy _retries = null!;
    private SetEditSession _editing = null!;
    private SetDefinition? _draftBeforeRemoval;
    private SetCheck? _check;
    private int? _latestVersion;
    private bool _isPublished;
    private string _inviteUrl = "";
    private ElementReference _addButton;
    private bool _isInReview;
    private bool _isPicking;
    private ImmutableArray<Question> _own = [];
    private SetPartLabels _labels = null!;

    /// <summary>The team's id.</summary>
    [Parameter, EditorRequired]
    public required Guid TeamId { get; set; }

    /// <summary>The set's id.</summary>
    [Parameter, EditorRequired]
    public required Guid Set { get; set; }

    /// <summary>Whether a second person has to approve the team's sets.</summary>
    [Parameter]
    public bool RequiresApproval { get; set; }

    [CascadingParameter]
    private Task<AuthenticationState> Authentication { get; set; } = null!;

    [Inject]
    private QuestionSets Sets { get; set; } = null!;

    [Inject]
    private Organizations Teams { get; set; } = null!;

    [Inject]
    private TeamItems Items { get; set; } = null!;

    [Inject]
    private Assessments Assessments { get; set; } = null!;

    [Inject]
    private TimeProvider Time { get; set; } = null!;

    [Inject]
    private IDialogService Dialogs { get; set; } = null!;

    [Inject]
    private ISnackbar Snackbar { get; set; } = null!;

    [Inject]
    private QuestionBank Bank { get; set; } = null!;

    [Inject]
    private SetTrial Trial { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private string Title => _editing.Draft.Title;

    private SetDefinition Draft => _editing.Draft.Definition;

    /// <summary>Whether the set has random draws, which pick up new questions when it's republished.</summary>
    private bool HasDraws => Draft.Sections.Any(section => section.Parts.Any(part => part is DrawnPart));

    private bool NeedsApproval => RequiresApproval && !_isPublished;

    private bool CanPublishAgain => _isPublished && HasDraws;

    private bool ShowsExclusionGroups => HasDraws || !Draft.Apart.IsEmpty;

    private bool IsLastSaveAccepted => _editing is { Problem: null, Refused: null };

    private bool HasSaveWarning => _retries.IsSlow || !IsLastSaveAccepted;

    private string VersionStatus
    {
        get
        {
            if (_latestVersion is null)
            {
                return "Not published yet.";
            }

            return _isPublished
                ? $"Version {_latestVersion} is published."
                : $"Changed since version {_latestVersion}.";
        }
    }

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _user = await Authentication.GetVisitorId() ?? default;
        _retries = new DatabaseRetryPolicy(Time) { Slowed = StateHasChanged };
        var items = await Retry(() => Items.ListForTeam(_user, TeamId)) ?? [];
        var team = await Retry(() => Teams.Find(_user, TeamId));
        _labels = new SetPartLabels(Bank, items, team);
        var published = items.Where(item => item.State == ItemState.Published).Select(item => item.Question);
        _own = [.. published, .. Bank.ListReserved(team)];
        var set = await Retry(() => Sets.Find(_user, TeamId, Set));
        if (set is null)
        {
            return;
        }

        var definition = set.Draft.Sections.IsEmpty ? WithSection(set.Draft) : set.Draft;
        _editing = new SetEditSession(
            new SetDraft(set.Title, definition),
            (basis, changed) => Retry(() => Sets.Merge(_user, TeamId, Set, basis, changed)));
        _latestVersion = set.Versions.LastOrDefault()?.Number;
        await LoadPublishedVersion();
        _check = await Retry(() => Sets.Check(_user, TeamId, Set));
    }

    /// <summary>Lists the faults that belong to no single section.</summary>
    private static IEnumerable<SetFault> ListSetFaults(SetCheck check) =>
        check.Faults.Where(fault => fault.Section is null);

    private static SetDefinition WithSection(SetDefinition set)
    {
        var title = string.Create(CultureInfo.InvariantCulture, $"Section {set.Sections.Length + 1}");
        var section = new SetSection(title, Points: 1, DefaultMinutes, IsShuffled: false, []);
        return set with { Sections = set.Sections.Add(section) };
    }

    /// <summary>Counts everything that can be removed: sections, exclusion groups, and the entries of both.</summary>
    private static int CountElements(SetDefinition set) =>
        set.Sections.Sum(section => 1 + section.Parts.Length) + set.Apart.Sum(group => 1 + group.Length);

    /// <summary>Retries a call during an outage. Prerendering doesn't retry, so it shows the outage page.</summary>
    private Task<T> Retry<T>(Func<Task<T>> call) => RendererInfo.IsInteractive ? _retries.Run(call) : call();

    private bool IsInSet(string question) =>
        Draft.Sections.Any(section => section.Parts.Contains(new FixedPart(question)));

    private async Task PickForSection(int index)
    {
        await _editing.Saving;
        var section = Draft.Sections.ElementAtOrDefault(index);
        if (section is null)
        {
            return;
        }

        await Pick(new PickerRequest($"Add questions to {section.Title}", question => !IsInSet(question.Id), Add));

        SetDefinition Add(ImmutableArray<string> ids)
        {
            var parts = section.Parts.AddRange(ids.Select(SetPart (id) => new FixedPart(id)));
            return Draft with { Sections = Draft.Sections.SetItem(index, section with { Parts = parts }) };
        }
    }

    private async Task PickForGroup(int index)
    {
        await _editing.Saving;
        var groups = Draft.Apart;
        var grouped = groups.SelectMany(group => group).ToHashSet(StringComparer.Ordinal);
        await Pick(new PickerRequest(
            "Keep questions apart",
            question => Draft.MayAsk(question) && !grouped.Contains(question.Id),
            Add));

        SetDefinition Add(ImmutableArray<string> ids)
        {
            if (index >= groups.Length)
            {
                return Draft with { Apart = groups.Add(ids) };
            }

            return Draft with { Apart = groups.SetItem(index, groups[index].AddRange(ids)) };
        }
    }

    private async Task Pick(PickerRequest request)
    {
        // Ignore the second half of a double click.
        if (_isPicking)
        {
            return;
        }

        _isPicking = true;
        var ids = await QuestionPickerDialog.Show(Dialogs, request, _own);
        _isPicking = false;
        if (ids.IsEmpty)
        {
            return;
        }

        await Change(request.Apply(ids));
        if (IsLastSaveAccepted)
        {
            Snackbar.Add($"Added {PluralText.Format(ids.Length, "question", "questions")}.", Severity.Success);
        }
    }

    private Task AddSection() => Change(WithSection(Draft));

    private Task Change(int place, SetSection section) =>
        Change(Draft with { Sections = Draft.Sections.SetItem(place, section) });

    private Task Move((int Place, int Step) move) =>
        Change(Draft with { Sections = Draft.Sections.MoveItem(move.Place, move.Step) });

    private Task Remove(int place)
    {
        var focusing = Task.CompletedTask;
        if (Draft.Sections.Length == 1)
        {
            // No neighboring section is left to take the focus.
            focusing = _addButton.FocusAsync().AsTask();
        }

        var saving = Change(Draft with { Sections = Draft.Sections.RemoveAt(place) });
        return Task.WhenAll(focusing, saving);
    }

    private Task Rename(string? title) =>
        RefreshAfterSave(_editing.Change(_editing.Draft with { Title = title ?? "" }));

    private Task Change(SetDefinition draft)
    {
        var isRemoval = CountElements(draft) < CountElements(Draft);
        _draftBeforeRemoval = isRemoval ? Draft : null;
        return RefreshAfterSave(_editing.Change(_editing.Draft with { Definition = draft }));
    }

    private async Task RefreshAfterSave(Task saving)
    {
        _isInReview = false;
        var draftBeforeSave = Draft;
        await saving;
        if (!SetMerge.AreEqual(draftBeforeSave, Draft))
        {
            // An undo would also take back the other user's changes.
            _draftBeforeRemoval = null;
        }

        _check = await Retry(() => Sets.Check(_user, TeamId, Set)) ?? _check;
        await LoadPublishedVersion();
    }

    /// <summary>Checks whether the latest version has no differences from the draft, and sets the invite URL.</summary>
    private async Task LoadPublishedVersion()
    {
        _isPublished = _latestVersion is { } latest
            && await Retry(() => Sets.Compare(_user, TeamId, Set, latest, to: null)) is [];
        _inviteUrl = await FindInviteUrl();
    }

    /// <summary>If the latest version matches the draft, more candidates join its open assessment.</summary>
    private async Task<string> FindInviteUrl()
    {
        var startUrl = $"/teams/{TeamId}/start?set={Set}";
        if (!_isPublished)
        {
            return startUrl;
        }

        var assessments = await Retry(() => Assessments.ListForTeam(_user, TeamId));
        var open = assessments?.FirstOrDefault(assessment =>
            assessment.Set == Set
            && assessment.Version == _latestVersion
            && assessment.Terms.ClosesAt > Time.GetUtcNow());
        return open is null ? startUrl : $"/teams/{TeamId}/assessments/{open.Id}/invite";
    }

    private Task AskForApprovalOrInvite() => NeedsApproval ? Publish() : Invite();

    private async Task Invite()
    {
        await _editing.Saving;
        if (_editing.Problem is null)
        {
            Navigation.NavigateTo(_inviteUrl, forceLoad: true);
        }
    }

    private async Task Publish()
    {
        await _editing.Saving;
        var check = await Retry(() => Sets.Publish(_user, TeamId, Set));
        _check = check ?? _check;
        _latestVersion = check?.Version ?? _latestVersion;
        _isInReview = check is { Version: null, Faults.IsEmpty: true };
        await LoadPublishedVersion();
    }

    private async Task StartTrial()
    {
        await _editing.Saving;
        if (await Retry(() => Trial.Start(_user, TeamId, Set)) is { } address)
        {
            Navigation.NavigateTo(address, forceLoad: true);
        }
    }
}
