using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Sets;
using Interview.Questions;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>Sets up a live interview. It asks for the candidate and the set unless its page has them.</summary>
public sealed partial class StartLiveInterviewForm(
    LiveInterviews interviews, CandidateProfiles profiles, QuestionSets sets, QuestionBank bank)
{
    private const string FormName = "start-interview";
    private const string NewPerson = "new";
    private const string AboutTest = "test";

    private IReadOnlyList<SetSummary> _sets = [];
    private IReadOnlyList<CandidateProfile> _similar = [];

    /// <summary>The team.</summary>
    [Parameter, EditorRequired] public required Team Team { get; set; }

    /// <summary>The set to ask, or null to offer a choice.</summary>
    [Parameter] public Guid? Set { get; set; }

    /// <summary>The title of <see cref="Set"/>.</summary>
    [Parameter] public string? SetTitle { get; set; }

    /// <summary>The candidate, or null to ask for a name.</summary>
    [Parameter] public Guid? Candidate { get; set; }

    /// <summary>The set of the candidate's finished test, if they have one.</summary>
    [Parameter] public Guid? TestSet { get; set; }

    /// <summary>Whether the form starts out expanded.</summary>
    [Parameter] public bool IsOpen { get; set; }

    /// <summary>The sets that the candidate has already been asked.</summary>
    [Parameter] public IReadOnlyList<Guid> UsedSets { get; set; } = [];

    [SupplyParameterFromForm(Name = "name", FormName = FormName)] private string? Name { get; set; }

    [SupplyParameterFromForm(Name = "email", FormName = FormName)] private string? Email { get; set; }

    [SupplyParameterFromForm(Name = "set", FormName = FormName)] private string? ChosenSet { get; set; }

    [SupplyParameterFromForm(Name = "mock", FormName = FormName)] private string? Mock { get; set; }

    [SupplyParameterFromForm(Name = "same", FormName = FormName)] private string? SamePerson { get; set; }

    [SupplyParameterFromForm(Name = "panel", FormName = FormName)] private Guid[]? Panel { get; set; }

    [SupplyParameterFromQuery] private string? Add { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    private Guid User => Context.GetMemberId();

    private string Title => SetTitle is null ? "Set up an interview" : $"Set up an interview: {SetTitle}";

    private bool IsRequested => Add == "interview";

    private bool IsPosted => Name is not null || ChosenSet is not null;

    private bool HasSetToAsk => Set is not null || _sets.Count > 0;

    private Guid[] PostedPanel => Panel ?? [];

    private IEnumerable<SelectOption> SetOptions =>
    [
        .. _sets.Where(set => set.Id == TestSet).Select(_ => new SelectOption(AboutTest, "Talk through their test")),
        .. _sets.OrderBy(set => set.Id == TestSet).Select(set => new SelectOption($"{set.Id}", set.Title)),
    ];

    private IEnumerable<SelectOption> MockOptions => bank.Mocks.OrderBy(mock => mock.Rank ?? int.MaxValue)
        .Select(mock => new SelectOption(mock.Slug, mock.Title))
        .Prepend(new SelectOption("", "None"));

    /// <summary>Returns the URL that opens the form on a page that has it.</summary>
    internal static string GetUrl(string page) => $"{page}?add=interview#{FormName}";

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (Set is null)
        {
            var teamSets = await sets.ListForTeam(User, Team.Id) ?? [];
            _sets = [.. teamSets.Where(set => !set.IsArchived).ExceptBy(UsedSets, set => set.Id)];
        }
    }

    private async Task<Result<NextPage>> Start()
    {
        if (Candidate is null && SamePerson is null && await FindPossibleMatches() is { } doubt)
        {
            return new Refusal.Invalid($"Nothing is saved yet: {doubt}");
        }

        var request = new NewLiveInterview(PostedPanel)
        {
            Candidate = Guid.TryParse(SamePerson, out var known) ? known : Candidate,
            Name = Name ?? "",
            Email = Email ?? "",
            Mock = string.IsNullOrEmpty(Mock) ? null : Mock,
        };
        var set = Guid.TryParse(ChosenSet, out var chosen) ? chosen : Set.GetValueOrDefault();
        var started = ChosenSet == AboutTest
            ? await interviews.StartAboutTest(User, Team.Id, request)
            : await interviews.Start(User, Team.Id, set, request);
        return started.Map(interview => new NextPage(LiveInterviewText.GetUrl(Team.Id, interview)));
    }

    /// <summary>Loads the people whom the member may mean. Returns why, or null if there's no doubt.</summary>
    private async Task<string?> FindPossibleMatches()
    {
        var withAddress = await ListSimilar(Email);
        if (withAddress.All(profile => profile.HasUnprovenEmail))
        {
            _similar = [.. withAddress.UnionBy(await ListSimilar(Name), profile => profile.Main.Id)];
            if (withAddress.Count > 0)
            {
                return "someone typed this address into your public link.";
            }

            return _similar.Count > 0 ? "your team has a candidate with a similar name." : null;
        }

        var knownKeys = withAddress.SelectMany(profile => profile.Records).Where(record => !record.HasUnprovenEmail)
            .Select(record => CandidateAddresses.ToPersonKey(record.Name ?? "", record.Email ?? ""));
        if (knownKeys.Contains(CandidateAddresses.ToPersonKey(Name ?? "", Email!), StringComparer.Ordinal))
        {
            return null;
        }

        _similar = withAddress;
        return "your team has this address under another name.";
    }

    private async Task<IReadOnlyList<CandidateProfile>> ListSimilar(string? search) =>
        await profiles.ListSimilar(User, Team.Id, search ?? "") ?? [];
}
