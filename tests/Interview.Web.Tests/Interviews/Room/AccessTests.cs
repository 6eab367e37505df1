using System.Net;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>Who sees and does what in an interview.</summary>
[Collection(nameof(SharedApp))]
public sealed class AccessTests(App app)
{
    private readonly HttpClient _owner = app.CreateClient();
    private readonly HttpClient _other = app.CreateClient();

    [Theory]
    [InlineData("")]
    [InlineData("?step=clarify-1")]
    [InlineData("/report")]
    [InlineData("/changes")]
    [InlineData("/papers/Notes/versions")]
    public async Task A_stranger_sees_nothing_of_an_interview(string part)
    {
        var room = await _owner.StartMock();
        await _other.Page(room + part, HttpStatusCode.NotFound);

        await _other.StartMock();

        await _other.Page(room + part, HttpStatusCode.NotFound);
    }

    [Theory]
    [InlineData("")]
    [InlineData("/act")]
    [InlineData("/papers/Notes")]
    public async Task A_stranger_changes_nothing_of_an_interview(string part)
    {
        var room = await _owner.StartMock();
        await _other.StartMock();

        using var refused = await _other.SubmitEarlierForm(
            room + part, "step", ("version", "0.clarify-1.0"), ("act", "end"), ("text", "Not mine"));

        Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
        var page = await _owner.Page(room);
        Assert.NotNull(page.QuerySelector("[aria-current=step]"));
        Assert.Empty(page.QuerySelector("#notes textarea")!.TextContent);
    }

    [Theory]
    [InlineData("")]
    [InlineData("/report")]
    [InlineData("/act")]
    [InlineData("/papers/Notes")]
    [InlineData("/papers/Notes/versions")]
    public async Task A_form_that_is_not_ours_changes_nothing(string part)
    {
        var room = await _owner.StartMock();

        using var refused = await _owner.PostFromAnotherSite(
            room + part, ("_handler", "step"), ("version", "0.clarify-1.0"), ("act", "end"), ("text", "Not mine"));

        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
        Assert.NotNull((await _owner.Page(room)).QuerySelector("[aria-current=step]"));
    }

    [Fact]
    public async Task A_form_that_is_not_ours_takes_no_seat()
    {
        var link = await _owner.Invitation(await _owner.StartMock(("partner", "candidate")));

        using var refused = await _other.PostFromAnotherSite(link, ("_handler", "join"));

        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
    }

    [Fact]
    public async Task A_second_click_on_Join_leads_to_the_room_and_a_third_person_gets_no_seat()
    {
        var room = await _owner.StartMock(("partner", "candidate"));
        var link = await _owner.Invitation(room);
        using var joined = await _other.Submit(link, "main form");

        using var again = await _other.SubmitEarlierForm(link, "join");
        using var late = await app.CreateClient().SubmitEarlierForm(link, "join");

        Assert.Equal((room, link), (again.Target(), late.Target()));
    }

    [Fact]
    public async Task Steps_and_a_partners_room_take_none_of_each_others_commands()
    {
        var room = await _owner.StartWith(_other);

        using var step = await _owner.SubmitEarlierForm(room, "step", ("act", "end"));
        using var act = await _owner.Post($"{await _owner.StartMock()}/act", ("act", "end"));

        Assert.Equal((HttpStatusCode.BadRequest, HttpStatusCode.Conflict), (step.StatusCode, act.StatusCode));
        Assert.NotNull((await _owner.Act(room, "continue")).QuerySelector("mock-room"));
    }

    [Fact]
    public async Task A_candidate_with_a_partner_gets_the_report_only_after_the_end()
    {
        var room = await _owner.StartMock(("partner", "interviewer"));
        using var joined = await _other.Submit(await _owner.Invitation(room), "main form");
        await _owner.Act(room, "start");

        var early = await _other.Page($"{room}/report", HttpStatusCode.Redirect);
        using var share = await _other.SubmitEarlierForm($"{room}/report", "share", ("shared", "on"));
        using var ended = await _owner.Post($"{room}/act", ("act", "end"));

        Assert.Null(early.QuerySelector(".mock-report"));
        var report = await _other.Page($"{room}/report");
        Assert.NotNull(report.QuerySelector(".mock-report"));
        Assert.Null(report.QuerySelector("#report-address"));
    }

    [Fact]
    public async Task A_partners_open_room_closes_when_the_candidate_deletes_their_data()
    {
        var room = await _owner.StartMock(("partner", "interviewer"));
        using var joined = await _other.Submit(await _owner.Invitation(room), "main form");
        using var open = await OpenRoom.Follow(_owner, room);

        using var deleted = await _other.Submit("/account/data", "main form", ("sure", "on"));

        Assert.False(await open.WaitForChange());
    }

    [Fact]
    public async Task The_interviewer_has_the_clock_and_the_rubric_and_the_candidate_has_neither()
    {
        var room = await _owner.StartMock(("partner", "interviewer"));
        using var joined = await _other.Submit(await _owner.Invitation(room), "main form");
        Assert.Equal(room, joined.Target());
        using var refused = await _other.Post($"{room}/act", ("act", "start"));
        Assert.Equal(HttpStatusCode.Conflict, refused.StatusCode);

        var asking = (await _owner.Act(room, "start")).Body!.TextContent;
        var asked = (await _other.Page(room)).Body!.TextContent;

        var mock = app.Services.GetRequiredService<QuestionBank>().Mocks.Single(mock => mock.Slug == Rehearsal.Slug);
        var first = mock.Stages[0];
        foreach (var secret in first.Rubric.Select(point => point.Plain).Append(first.Prompts[0].Question))
        {
            Assert.Contains(secret, asking, StringComparison.Ordinal);
            Assert.DoesNotContain(secret, asked, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task The_interviewer_asks_an_open_question_as_a_follow_up_and_only_they_see_its_rubric()
    {
        const string Ask = ".follow-ups form";
        var bank = app.Services.GetRequiredService<QuestionBank>();
        var question = bank.Questions.OfType<OpenQuestion>().First(open => open.Topic == "ordering/unique-ids");
        using var made = await _owner.Submit(
            "/mock/url-shortener", "main form.mock-setup", ("partner", "interviewer"));
        var room = made.Target()!;
        using var joined = await _other.Submit(await _owner.Invitation(room), "main form");
        var offered = (await _owner.Act(room, "start")).QuerySelector(".follow-ups li")!;
        Assert.Equal(
            question.Rubric.Select(point => point.Text.Plain),
            offered.QuerySelectorAll("details > ul:last-child > li").Select(point => point.TextContent));

        using var asked = await _owner.Submit(room, Ask, ("act", "say"));

        var heard = await _other.Page(room);
        Assert.Contains(question.Prompt.Plain.Split('\n')[0], heard.LastLine(), StringComparison.Ordinal);
        Assert.DoesNotContain(question.Rubric[0].Text.Plain, heard.Body!.TextContent, StringComparison.Ordinal);
        Assert.True((await _owner.Page(room)).QuerySelector($"{Ask} button")!.HasAttribute("disabled"));
    }
}
