using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Sets;
using Interview.Questions;
using Interview.Web.Features.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;

namespace Interview.Web.Features.Teams.Sets;

/// <summary>Holds the draft of a question set, and saves each change.</summary>
public sealed partial class SetEditor
{
    private const int UsualMinutes = 30;

    private Guid _user;
    private SetEditing _editing = null!;
    private SetDefinition? _removedFrom;
    private SetCheck? _check;
    private int? _published;
    private bool _isInReview;
    private ImmutableArray<Question> _own = [];
    private PartWords _words = null!;

    /// <summary>The team's id.</summary>
    [Parameter, EditorRequired]
    public required Guid TeamId { get; set; }

    /// <summary>The set's id.</summary>
    [Parameter, EditorRequired]
    public required Guid Set { get; set; }

    [CascadingParameter]
    private Task<AuthenticationState> Authentication { get; set; } = null!;

    [Inject]
    private QuestionSets Sets { get; set; } = null!;

    [Inject]
    private TeamItems Items { get; set; } = null!;

    [Inject]
    private QuestionBank Bank { get; set; } = null!;

    [Inject]
    private SetTrial Trial { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private string Title => _editing.Draft.Title;

    private SetDefinition Draft => _editing.Draft.Definition;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _user = await Authentication.VisitorId() ?? default;
        var items = await Items.Of(_user, TeamId) ?? [];
        _words = new PartWords(Bank, items);
        _own = [.. items.Where(item => item.State == ItemState.Published).Select(item => item.Question)];
        if (await Sets.Find(_user, TeamId, Set) is { } set)
        {
            _editing = new SetEditing(
                new SetDraft(set.Title, set.Draft.Sections.IsEmpty ? WithSection(set.Draft) : set.Draft),
                (basis, changed) => Sets.Merge(_user, TeamId, Set, basis, changed));
            _check = await Sets.Check(_user, TeamId, Set);
        }
    }

    private static SetDefinition WithSection(SetDefinition set)
    {
        var title = string.Create(CultureInfo.InvariantCulture, $"Section {set.Sections.Length + 1}");
        var section = new SetSection(title, Points: 1, UsualMinutes, IsShuffled: false, []);
        return set with { Sections = set.Sections.Add(section) };
    }

    private static int Size(SetDefinition set) =>
        set.Sections.Sum(section => 1 + section.Parts.Length) + set.Apart.Sum(group => 1 + group.Length);

    private bool IsTaken(string question) =>
        Draft.Sections.Any(section => section.Parts.Contains(new FixedPart(question)));

    private Task AddSection() => Change(WithSection(Draft));

    private Task Change(int place, SetSection section) =>
        Change(Draft with { Sections = Draft.Sections.SetItem(place, section) });

    private Task Move(int place, int step) =>
        Change(Draft with { Sections = Draft.Sections.Moved(place, step) });

    private Task Remove(int place) => Change(Draft with { Sections = Draft.Sections.RemoveAt(place) });

    private Task Rename(string? title) => Saved(_editing.Change(_editing.Draft with { Title = title ?? "" }));

    private Task Change(SetDefinition draft)
    {
        _removedFrom = Size(draft) < Size(Draft) ? Draft : null;
        return Saved(_editing.Change(_editing.Draft with { Definition = draft }));
    }

    private async Task Saved(Task saving)
    {
        (_published, _isInReview) = (null, false);
        var own = Draft;
        await saving;
        _removedFrom = SetMerge.AreEqual(own, Draft) ? _removedFrom : null; // an undo would take back theirs, too
        _check = await Sets.Check(_user, TeamId, Set) ?? _check;
    }

    private async Task Publish()
    {
        await _editing.Saving;
        var check = await Sets.Publish(_user, TeamId, Set);
        _check = check ?? _check;
        _published = check?.Version;
        _isInReview = check is { Version: null, Faults.IsEmpty: true };
    }

    private async Task Try()
    {
        if (await Trial.Start(_user, TeamId, Set) is { } address)
        {
            Navigation.NavigateTo(address);
        }
    }
}
