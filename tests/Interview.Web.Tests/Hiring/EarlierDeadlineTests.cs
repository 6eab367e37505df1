using System.Globalization;
using System.Net;
using AngleSharp.Html.Dom;
using Interview.Data.Hiring.Assessing;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>Ann's invitation was emailed, and a member sent Ben his link. Both have two weeks.</summary>
public sealed class EarlierDeadlineTests(MailingApp app) : IClassFixture<MailingApp>, IAsyncLifetime
{
    private Member _owner = null!;
    private string _test = "";
    private DateTimeOffset _promised;

    private DateTimeOffset Tomorrow => new(app.Now.UtcDateTime.Date.AddDays(1).AddHours(12), TimeSpan.Zero);

    public async ValueTask InitializeAsync()
    {
        (_owner, _) = await app.Register();
        var team = await _owner.CreatesTeam();
        var invite = await _owner.Assesses(team, await _owner.Publishes(team, "messaging/idempotent-methods"));
        using var ann = await _owner.Sends(invite, "invite", ("people", "Ann <ann@example.org>"), ("send", "on"));
        using var ben = await _owner.Sends(invite, "invite", ("people", "Ben <ben@example.org>"));
        await app.Emails();
        _test = Member.GetListUrl(invite);
        _promised = (await ListInvited())[0].Deadline;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Closing_earlier_names_who_would_lose_time_and_saves_nothing()
    {
        using var asked = await SaveSettings(Tomorrow);

        Assert.All(await ListInvited(), person => Assert.Equal(_promised, person.Deadline));
        Assert.Matches("Ann.*Ben", (await asked.Page()).Read("main [role=alert]"));
        Assert.Empty(await app.Emails());
    }

    [Fact]
    public async Task Confirming_emails_those_whom_we_invited_and_gives_a_message_for_the_others()
    {
        using var asked = await SaveSettings(Tomorrow);

        using var saved = await SaveSettings(Tomorrow, FindButton(await asked.Page(), "Shorten"));

        Assert.All(await ListInvited(), person => Assert.Equal(Tomorrow, person.Deadline));
        var email = Assert.Single(await app.Emails());
        var page = await saved.Page();
        var date = Tomorrow.ToString("MMMM d", CultureInfo.InvariantCulture);
        Assert.Equal("ann@example.org", email.Address);
        Assert.Contains(date, email.Text, StringComparison.Ordinal);
        Assert.Equal("ben@example.org", page.QuerySelector("#deadline-recipients")!.GetAttribute("value"));
        Assert.Contains(date, page.QuerySelector("#deadline-message")!.OuterHtml, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_confirmation_does_not_carry_over_to_another_date()
    {
        using var asked = await SaveSettings(Tomorrow.AddDays(1));

        using var askedAgain = await SaveSettings(Tomorrow, FindButton(await asked.Page(), "Shorten"));

        Assert.All(await ListInvited(), person => Assert.Equal(_promised, person.Deadline));
    }

    [Fact]
    public async Task Keeping_the_deadlines_saves_the_other_settings()
    {
        using var asked = await SaveSettings(Tomorrow);

        using var saved = await SaveSettings(Tomorrow, FindButton(await asked.Page(), "Keep"));

        Assert.Equal(HttpStatusCode.Redirect, saved.StatusCode);
        Assert.All(await ListInvited(), person => Assert.Equal(_promised, person.Deadline));
        Assert.Contains("Renamed", (await _owner.Browser.Page(_test)).Read("main"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Saving_an_untouched_closing_time_asks_nothing_and_keeps_its_seconds()
    {
        using var saved = await SaveSettings(_promised);

        Assert.Equal(HttpStatusCode.Redirect, saved.StatusCode);
        Assert.All(await ListInvited(), person => Assert.Equal(_promised, person.Deadline));
    }

    [Fact]
    public async Task One_persons_earlier_deadline_is_saved_and_emailed_only_after_a_question()
    {
        var form = $"{_test}?edit={(await ListInvited())[0].Id}";
        (string, string)[] fields = [("deadline", ToInput(Tomorrow)), ("minutes", "0")];
        using var asked = await _owner.Sends(form, "extra", fields);
        Assert.Equal(_promised, (await ListInvited())[0].Deadline);

        using var saved = await _owner.Sends(form, "extra", [.. fields, FindButton(await asked.Page(), "Shorten")]);

        Assert.Equal([Tomorrow, _promised], (await ListInvited()).Select(person => person.Deadline));
        Assert.Equal("ann@example.org", Assert.Single(await app.Emails()).Address);
    }

    private static string ToInput(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm", CultureInfo.InvariantCulture);

    private static (string Name, string Value) FindButton(IHtmlDocument page, string label)
    {
        var button = Assert.Single(
            page.QuerySelectorAll("main button"),
            button => button.TextContent.Trim().StartsWith(label, StringComparison.Ordinal));
        return (button.GetAttribute("name")!, button.GetAttribute("value")!);
    }

    private Task<HttpResponseMessage> SaveSettings(DateTimeOffset closes, params (string, string)[] button) =>
        _owner.Sends(
            $"{_test}/terms",
            "invite",
            [("title", "Renamed"), ("minutes", "30"), ("closes", ToInput(closes)), .. button]);

    private async Task<IReadOnlyList<Candidate>> ListInvited()
    {
        var path = _test.Split('/');
        var invited = await app.Services.GetRequiredService<Candidates>().ListForAssessment(
            _owner.Id, Guid.Parse(path[2]), Guid.Parse(path[4]), TestContext.Current.CancellationToken);
        Assert.Equal(2, invited!.Count);
        return invited;
    }
}
