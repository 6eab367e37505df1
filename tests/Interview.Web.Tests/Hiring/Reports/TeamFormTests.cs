using AngleSharp.Dom;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Reports;

/// <summary>A team's forms keep what was typed, and what another tab has changed.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class TeamFormTests(TeamApp app)
{
    private const string Choice = "replication/overlap";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Turning_off_one_email_keeps_what_another_tab_has_turned_off()
    {
        var team = await HiringTeam.Create(app);
        var url = $"/teams/{team.Id}/settings";
        var preferences = app.Services.GetRequiredService<NotificationPreferences>();
        var all = NotificationPreferences.GetAvailable(TeamRole.Owner);
        var page = await team.Browser.Page(url);
        await preferences.Save(team.Owner, team.Id, all & ~NoticeKinds.Finished, Cancel);

        using var saved = await team.Browser.Post(url, ToggleBox(page, "choose", "MarksDue"));

        Assert.Equal(
            all & ~NoticeKinds.Finished & ~NoticeKinds.MarksDue,
            await preferences.GetForMember(team.Owner, team.Id, Cancel));
        Assert.Equal("Saved.", (await team.Browser.Page(saved.Target()!)).Read(".form-notice"));
    }

    [Fact]
    public async Task Giving_a_viewer_one_test_does_not_give_back_another_that_was_taken_away()
    {
        var team = await HiringTeam.Create(app);
        var (taken, given) = (GetId(await team.Assesses(Choice)), GetId(await team.Assesses(Choice)));
        var (_, viewer) = await team.Joins(TeamRole.Viewer);
        var url = $"/teams/{team.Id}/members";
        var access = app.Services.GetRequiredService<ViewerAccess>();
        await access.SetAssessments(team.Owner, team.Id, viewer, [taken], Cancel);
        var page = await team.Browser.Page(url);
        await access.SetAssessments(team.Owner, team.Id, viewer, [], Cancel);

        using var saved = await team.Browser.Post(url, ToggleBox(page, $"assessments-{viewer}", $"{given}"));

        var stored = await app.Services.GetRequiredService<TeamStore>().Find(team.Owner, team.Id, Cancel);
        Assert.Equal([given], stored!.Members.Single(member => member.Id == viewer).Assessments);
    }

    [Fact]
    public async Task A_refused_key_keeps_its_scopes()
    {
        var team = await HiringTeam.Create(app);

        using var refused = await team.Browser.SubmitEarlierForm(
            $"/teams/{team.Id}/integrations", "create", ("name", " "), ("scope", "ReadSets"));

        var form = FindForm(await refused.Page(), "create");
        Assert.StartsWith("Enter a name", form.Read("[role=alert]"), StringComparison.Ordinal);
        Assert.Equal("ReadSets", Assert.Single(form.QuerySelectorAll("[checked]")).GetAttribute("value"));
    }

    [Theory]
    [InlineData("rename", "name")]
    [InlineData("correct-email", "address")]
    public async Task A_refused_correction_of_a_candidate_stays_open_as_typed(string name, string field)
    {
        const string Typed = "See https://example.org";
        var team = await HiringTeam.Create(app);
        var report = await team.AddAttempt(await team.Assesses(Choice), "Ann", "0");

        using var refused = await team.Browser.SubmitEarlierForm(report, name, (field, Typed));

        var form = FindForm(await refused.Page(), name);
        Assert.NotNull(form.QuerySelector("[role=alert]"));
        Assert.NotNull(form.Closest("details[open]"));
        Assert.Equal(Typed, form.QuerySelector($"[name={field}]")!.GetAttribute("value"));
    }

    private static Guid GetId(string url) => Guid.Parse(url.Split('/')[^1]);

    private static IElement FindForm(IDocument page, string name) =>
        page.QuerySelector($"form:has([name=_handler][value='{name}'])")!;

    /// <summary>Returns what a form posts after a click on the box with the given value.</summary>
    private static (string Name, string Value)[] ToggleBox(IDocument page, string form, string value) =>
    [
        .. from input in FindForm(page, form).QuerySelectorAll("input")
           let posted = input.GetAttribute("value") ?? ""
           where input.Matches("[type=hidden]") || input.HasAttribute("checked") != (posted == value)
           select (input.GetAttribute("name")!, posted),
    ];
}
