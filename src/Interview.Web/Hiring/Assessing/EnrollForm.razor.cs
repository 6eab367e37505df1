using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Visitors;
using Interview.Web.Accounts.Forms;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Assessing;

/// <summary>Signs a candidate up through the public link, and redirects to their personal link.</summary>
public sealed partial class EnrollForm(AssessmentLinks links, VisitorAccounts visitors)
{
    [Parameter, EditorRequired] public required string Key { get; set; }
    [Parameter, EditorRequired] public required string TeamName { get; set; }
    [SupplyParameterFromForm(FormName = "enroll", Name = "name")] private string? Name { get; set; }
    [SupplyParameterFromForm(FormName = "enroll", Name = "email")] private string? Email { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    private async Task<Result<NextPage>> Enroll()
    {
        var result = await IssueLink();
        if (Describe(result.Refusal) is { } problem)
        {
            return new Refusal.Invalid(problem);
        }

        return new NextPage(AssessmentEndpoints.GetUrl(result is string personalKey ? personalKey : Key));
    }

    private async Task<Result<string>> IssueLink()
    {
        if (!EmailedNames.IsPlain(Name)
            || Name.Length > AssessmentEndpoints.MaxNameLength
            || EmailAddress.Parse(Email) is not { } address)
        {
            return new TeamRefusal.InvalidPerson();
        }

        var browser = await Context.EnsureVisitor(visitors);
        return await links.Enroll(Key, browser, Name, address, Context.RequestAborted);
    }

    /// <summary>Words a refusal for a candidate, or returns null if the link's page already shows the reason.</summary>
    private string? Describe(Refusal? refusal) => refusal switch
    {
        TeamRefusal.InvalidPerson => "Enter your name, and an email address like name@example.org.",
        TeamRefusal.SetArchived => $"{TeamName} is no longer taking sign-ups for this test.",
        TeamRefusal.Full => $"This test is full. Ask {TeamName} for a link of your own.",
        TeamRefusal.Withdrawn => $"You can't sign up here with this address. Ask {TeamName} for a link of your own.",
        _ => null,
    };
}
