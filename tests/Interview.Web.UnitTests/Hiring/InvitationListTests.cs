using Bunit;
using Interview.Web.Hiring.Inviting;
using Microsoft.AspNetCore.Components;
using MudBlazor.Services;

namespace Interview.Web.UnitTests.Hiring;

public sealed class InvitationListTests : BunitContext
{
    [Theory]
    [InlineData("Ann Lee", "Ann Lee")]
    [InlineData("=1+1", "\"'=1+1\"")]
    [InlineData("@SUM(A1)", "\"'@SUM(A1)\"")]
    [InlineData("+Plus", "\"'+Plus\"")]
    [InlineData("\"=1+1\"", "\"\"\"=1+1\"\"\"")]
    [InlineData("Ann\t=1+1", "\"Ann\t=1+1\"")]
    public void The_rows_for_a_spreadsheet_keep_a_formula_as_text(string name, string cell)
    {
        Services.AddMudServices();
        SetRendererInfo(new RendererInfo("Static", isInteractive: false));
        CandidateInvitation[] invitations =
            [new(name, "a@example.org", "link-a", "", null), new("Bo", "b@example.org", "link-b", "", null)];

        var list = Render<InvitationList>(parameters => parameters.Add(page => page.Invitations, invitations));

        Assert.Equal(
            $"{cell}\ta@example.org\tlink-a\nBo\tb@example.org\tlink-b",
            list.Find("#invitation-links").GetAttribute("value"));
    }
}
