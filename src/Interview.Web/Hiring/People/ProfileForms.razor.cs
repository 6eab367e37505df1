using Interview.Data.Hiring.People;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.People;

/// <summary>Corrects a candidate's name or address, or merges a duplicate into them.</summary>
public sealed partial class ProfileForms(CandidateProfiles profiles)
{
    private readonly List<(string Email, CandidateProfile Other)> _sharing = [];
    private List<CandidateProfile> _matches = [];

    /// <summary>The team's ID.</summary>
    [Parameter, EditorRequired] public required Guid TeamId { get; set; }

    /// <summary>The person.</summary>
    [Parameter, EditorRequired] public required CandidateProfile Profile { get; set; }

    /// <summary>The record that the page shows.</summary>
    [Parameter, EditorRequired] public required Guid CandidateId { get; set; }

    /// <summary>The URL of the candidate's page.</summary>
    [Parameter, EditorRequired] public required string PageUrl { get; set; }

    [SupplyParameterFromQuery(Name = "merge")] private string? Search { get; set; }

    [SupplyParameterFromForm(Name = "name", FormName = "rename")] private string? Name { get; set; }

    [SupplyParameterFromForm(Name = "duplicate", FormName = "merge")] private string? Duplicate { get; set; }

    [SupplyParameterFromForm(Name = "record", FormName = "correct-email")] private string? Record { get; set; }

    [SupplyParameterFromForm(Name = "address", FormName = "correct-email")] private string? Email { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    private bool IsOpen =>
        Search is not null || Context.Request.IsPostOf("rename") || Context.Request.IsPostOf("correct-email");

    private List<SelectOption> Addresses =>
    [
        .. Profile.Records.DistinctBy(GetKey, StringComparer.Ordinal)
            .Select(record => new SelectOption($"{record.Id}", $"{record.Name}, {record.Email ?? "no address"}")),
    ];

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        foreach (var email in Profile.Emails)
        {
            var people = await profiles.ListSimilar(Context.GetMemberId(), TeamId, email) ?? [];
            if (people.LastOrDefault(person => person.Main.Id != Profile.Main.Id) is { } other)
            {
                _sharing.Add((email, other));
            }
        }

        if (Search is not null)
        {
            var similar = await profiles.ListSimilar(Context.GetMemberId(), TeamId, Search) ?? [];
            _matches = [.. similar.Where(other => other.Main.Id != Profile.Main.Id)];
        }
    }

    private static string GetKey(CandidateRecord record) =>
        CandidateAddresses.ToPersonKey(record.Name ?? "", record.Email ?? "");

    private async Task<Result<NextPage>> CorrectEmail()
    {
        var record = Guid.TryParse(Record, out var chosen) ? chosen : CandidateId;
        var result = await profiles.CorrectEmail(Context.GetMemberId(), TeamId, record, Email ?? "");
        return result.ThenShow(PageUrl);
    }

    private async Task<Result<NextPage>> Rename()
    {
        var result = await profiles.Rename(Context.GetMemberId(), TeamId, CandidateId, Name ?? "");
        return result.ThenShow(PageUrl);
    }

    private async Task<Result<NextPage>> Merge()
    {
        if (!Guid.TryParse(Duplicate, out var duplicate))
        {
            return new Refusal.Invalid("Choose the candidate to merge.");
        }

        var result = await profiles.Merge(Context.GetMemberId(), TeamId, CandidateId, duplicate);
        return result.ThenShow(PageUrl);
    }
}
