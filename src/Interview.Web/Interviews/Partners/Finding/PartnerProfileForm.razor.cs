using Interview.Data.Partners;
using Interview.Data.Preferences;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Interviews.Partners.Finding;

/// <summary>The form for a user's partner-matching profile.</summary>
public sealed partial class PartnerProfileForm
{
    internal const string Form = "profile";

    private static readonly SelectOption[] Roles =
    [
        new(nameof(Turns.Both), "We interview each other"),
        new(nameof(Turns.Candidate), "Candidate only"),
        new(nameof(Turns.Interviewer), "Interviewer only"),
    ];

    private PartnerProfile _shownProfile = null!;

    /// <summary>The saved profile, if any.</summary>
    [Parameter]
    public PartnerProfile? Profile { get; set; }

    /// <summary>Whether this form is the page's only action.</summary>
    [Parameter]
    public bool IsFirst { get; set; }

    [SupplyParameterFromForm(FormName = Form)] private string? Name { get; set; }

    [SupplyParameterFromForm(FormName = Form)] private string? Level { get; set; }

    [SupplyParameterFromForm(FormName = Form, Name = "turns")] private string? Role { get; set; }

    [SupplyParameterFromForm(FormName = Form)] private string? Wish { get; set; }

    [SupplyParameterFromForm(FormName = Form)] private string[]? Spoken { get; set; }

    [SupplyParameterFromForm(FormName = Form)] private string? Questions { get; set; }

    [SupplyParameterFromForm(FormName = Form)] private string? Adult { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    [Inject] private PartnerProfiles Profiles { get; set; } = null!;

    [Inject] private PartnerOptions Options { get; set; } = null!;

    [Inject] private SavedSettings Settings { get; set; } = null!;

    [Inject] private QuestionBank Bank { get; set; } = null!;

    private static IEnumerable<SelectOption> Levels =>
        Enum.GetValues<InterviewLevel>().Select(level => new SelectOption($"{level}", LevelLabels.GetLabel(level)));

    private static IEnumerable<Languages> AllLanguages =>
        Enum.GetValues<Languages>().Where(language => language != Languages.None);

    private static IEnumerable<SelectOption> LanguageOptions =>
        AllLanguages.Select(language => new SelectOption($"{language}", $"{language}"));

    private string[] SelectedLanguages =>
    [
        .. AllLanguages.Where(language => _shownProfile.Languages.HasFlag(language)).Select(language => $"{language}"),
    ];

    private IEnumerable<SelectOption> Tasks => MockRanking.ListInRehearsalOrder(Bank).Where(mock => mock.IsDesign)
        .Select(mock => new SelectOption(mock.Slug, mock.Title)).Prepend(new("", "Surprise me"));

    private IEnumerable<(string, string?)> ShownFields =>
    [
        ("name", _shownProfile.Name),
        ("level", $"{_shownProfile.Level}"),
        ("turns", $"{_shownProfile.Turns}"),
        ("wish", _shownProfile.Wish),
        .. SelectedLanguages.Select(language => ("spoken", (string?)language)),
        ("questions", _shownProfile.TakesQuestions ? "on" : null),
        ("adult", _shownProfile.IsAdult && Options.Scope == PartnerScope.Everyone ? "on" : null),
    ];

    private Guid User => Context.User.GetVisitorId()!.Value;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync() => _shownProfile = Profile ?? await CreateProfile();

    private async Task<PartnerProfile> CreateProfile()
    {
        var settings = await Settings.Get(User);
        return new PartnerProfile("", settings.Level ?? InterviewLevel.Senior);
    }

    private async Task<Result<NextPage>> Save()
    {
        var spoken = Languages.None;
        foreach (var name in Spoken ?? [])
        {
            spoken |= FormText.ParseEnum<Languages>(name) ?? Languages.None;
        }

        var stored = _shownProfile;
        _shownProfile = stored with
        {
            Name = Pick("name", FormText.NormalizeLines(Name), stored.Name),
            Level = Pick("level", FormText.ParseEnum<InterviewLevel>(Level) ?? stored.Level, stored.Level),
            Languages = Pick("spoken", spoken, stored.Languages),
            Turns = Pick("turns", FormText.ParseEnum<Turns>(Role) ?? stored.Turns, stored.Turns),
            Wish = Pick("wish", Bank.Mocks.FirstOrDefault(mock => mock.Slug == Wish)?.Slug, stored.Wish),
            TakesQuestions = Pick("questions", Questions is not null, stored.TakesQuestions),
            IsAdult = Pick("adult", Adult is not null, stored.IsAdult),
        };
        if (await Profiles.Save(User, _shownProfile) is { } problem)
        {
            return new Refusal.Invalid(problem);
        }

        return new NextPage(PartnersPage.Url);
    }

    private T Pick<T>(string name, T posted, T stored) =>
        ShownValues.IsTouched(Context.Request, name) ? posted : stored;
}
