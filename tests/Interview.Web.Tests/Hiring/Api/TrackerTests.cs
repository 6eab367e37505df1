using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions.Kinds.Open;
using Interview.Web.Hiring.Api.Trackers;
using Interview.Web.Hiring.Webhooks;
using Interview.Web.Tests.Hiring.Reports;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Api;

/// <summary>The requests are the examples of Greenhouse's and Ashby's own documentation.</summary>
public sealed partial class TrackerTests(TrackerApp app) : IClassFixture<TrackerApp>
{
    private const string Choice = "replication/overlap";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("greenhouse", "undelivered", "invited", "expired", "invited", "started")]
    [InlineData("ashby", "Undelivered", "Invited", "Expired", "Invited", "Started")]
    public async Task A_system_follows_the_invitation_and_can_resend_one_that_failed_or_expired(
        string name, params string[] expected)
    {
        var (_, assessment, tracker) = await Connect(name, Choice);
        var statuses = new List<string>();
        var id = await Send();
        var link = await Link();
        foreach (var failure in (string[])["email_state = 'Refused'", "deadline = (SELECT min(created_at) FROM users)"])
        {
            // Without its queue entry, the sender can't overwrite the state.
            await app.Query($"DELETE FROM emails; UPDATE candidates SET {failure} WHERE lower(id) = '{id}'");
            await ReadStatus();
            Assert.Equal(id, await Send());
            link = await Link();
            await ReadStatus();
        }

        using var started = await app.CreateClient().Submit($"/assess/{link}", "main form");
        await ReadStatus();

        Assert.Equal(expected, statuses);

        async Task<string> Send() => name == "ashby"
            ? $"{(await tracker.Calls("assessment.start", Start(assessment)))["results"]!["assessment_id"]}"
            : $"{(await tracker.Calls("send_test", Test(assessment)))["partner_interview_id"]}";

        async Task ReadStatus() => statuses.Add(Assert.Single(await DeliverPending()).Body is { } update
            ? $"{update["assessment_status"]!["value"]}"
            : $"{(await tracker.Calls($"test_status?partner_interview_id={id}"))["partner_status"]}");
    }

    [Fact]
    public async Task A_system_hears_of_a_new_deadline()
    {
        var (team, assessment, ashby) = await Connect("ashby", Choice);
        var id = $"{(await ashby.Calls("assessment.start", Start(assessment)))["results"]!["assessment_id"]}";
        await Link();
        await DeliverPending();
        var closes = TestClock.Start.AddDays(20).UtcDateTime;

        using var saved = await team.Browser.Submit(
            $"{assessment}/terms",
            "form.inviting",
            ("title", "Senior engineer"),
            ("minutes", "60"),
            ("closes", $"{closes:s}"[..16]));

        var update = Assert.Single(await DeliverPending()).Body!;
        Assert.Equal(id, $"{update["assessment_id"]}");
        Assert.StartsWith($"{closes:s}"[..10], $"{update["metadata"]![0]!["value"]}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Greenhouse_sends_a_test_and_gets_the_score_once_the_last_mark_is_in()
    {
        var (team, assessment, greenhouse) = await Connect("greenhouse", Choice, TeamApp.Written);
        await app.Services.GetRequiredService<GradingTeams>()
            .SetOneReviewer(team.Owner, team.Id, Guid.Parse(Last(assessment)), isWanted: false, Cancel);
        var test = Assert.Single((await greenhouse.Calls("list_tests")).AsArray())!;
        var id = (string)(await greenhouse.Calls("send_test", Test(assessment)))["partner_interview_id"]!;
        var again = await greenhouse.Calls("send_test", Test(assessment));
        var status = $"test_status?partner_interview_id={id}";

        await Finish(team, "0", OpenQuestion.Submission("", "My own words"));
        await Marks(team, assessment);
        Assert.Single(await DeliverPending());
        var early = await greenhouse.Calls(status);
        await Marks(team, assessment);
        var call = Assert.Single(await DeliverPending());
        var final = await greenhouse.Calls(status);

        Assert.Equal(
            (Last(assessment), "Senior engineer"), ($"{test["partner_test_id"]}", $"{test["partner_test_name"]}"));
        Assert.Equal(id, (string?)again["partner_interview_id"]);
        Assert.Equal(("finished", null), ($"{early["partner_status"]}", early["partner_score"]));
        Assert.Equal(("/integrations/testing_partners/take_home_tests/12345", greenhouse.Key), (call.Path, call.Key));
        Assert.Equal(("complete", 50), ($"{final["partner_status"]}", (double)final["partner_score"]!));
        Assert.Equal("1 of 2", (string?)final["metadata"]!["Points"]);
        Assert.All(final["metadata"]!.AsObject(), fact => Assert.IsAssignableFrom<JsonValue>(fact.Value));
        var report = await team.Browser.Page(new Uri((string)final["partner_profile_url"]!).AbsolutePath);
        Assert.Equal("The Chosen One Potter", report.QuerySelector("h1")!.TextContent.Trim());

        await Decides(team, id);
        Assert.Single(await DeliverPending());
        Assert.Equal("Advance", (string?)(await greenhouse.Calls(status))["metadata"]!["Decision"]);
        await greenhouse.Calls("request_errors", new { api_call = "test_status", errors = (string[])["No url"] });
    }

    [Fact]
    public async Task Ashby_starts_an_assessment_and_is_updated_with_the_result_and_the_decision()
    {
        var (team, assessment, ashby) = await Connect("ashby", Choice);
        var listed = await ashby.Calls("assessment.list", new { });
        var starts = await Task.WhenAll(
            ashby.Calls("assessment.start", Start(assessment)), ashby.Calls("assessment.start", Start(assessment)));
        var id = (string)starts[0]["results"]!["assessment_id"]!;

        await Finish(team, "0");
        var update = Assert.Single(await DeliverPending());
        await Decides(team, id);
        var decided = Assert.Single(await DeliverPending()).Body!;

        Assert.Equal(
            (true, Last(assessment)), ((bool)listed["success"]!, $"{listed["results"]![0]!["assessment_type_id"]}"));
        Assert.Equal(id, (string?)starts[1]["results"]!["assessment_id"]);
        Assert.True(TrackerServer.IsUpdate(starts[0]["results"]!["update_request"]!));
        Assert.True(TrackerServer.IsUpdate(update.Body!));
        Assert.Equal((TrackerServer.AshbyKey, 100), (update.Key, (double)update.Body!["assessment_result"]!["value"]!));
        Assert.Equal(
            $"https://localhost{assessment}/candidates/{id}/report",
            $"{update.Body["assessment_profile_url"]!["value"]}");
        Assert.Contains(
            decided["metadata"]!.AsArray(), fact => $"{fact!["label"]} {fact["value"]}" == "Decision Advance");
        Assert.Matches(@"candidate.decided to Ashby[^<]*Delivered", await Deliveries(team));
    }

    [Theory, InlineData("greenhouse"), InlineData("ashby")]
    public async Task A_system_gets_the_decision_on_an_interview_with_the_name_of_that_stage(string name)
    {
        var (team, assessment, tracker) = await Connect(name, Choice);
        var id = name == "ashby"
            ? $"{(await tracker.Calls("assessment.start", Start(assessment)))["results"]!["assessment_id"]}"
            : $"{(await tracker.Calls("send_test", Test(assessment)))["partner_interview_id"]}";
        await Finish(team, "0");
        await DeliverPending();
        await Decides(team, id);
        Assert.Equal("Advance, Test", await ReadDecision());
        var set = await app.Query($"SELECT set_id FROM assessments WHERE lower(id) = '{Last(assessment)}'");
        var request = new NewLiveInterview([(await team.Joins(TeamRole.Reviewer)).User]) { Candidate = Guid.Parse(id) };
        var interview = await app.Services.GetRequiredService<LiveInterviews>()
            .Start(team.Owner, team.Id, Guid.Parse($"{set}"), request, Cancel);

        await app.Services.GetRequiredService<InterviewDecisions>()
            .Decide(team.Owner, team.Id, [interview.Succeeded()], Decision.Decline, "Vague", Cancel);

        Assert.StartsWith("Decline, Interview: ", await ReadDecision(), StringComparison.Ordinal);
        var download = await team.Browser.GetStringAsync(new Uri($"{assessment}/export.csv", UriKind.Relative), Cancel);
        Assert.Contains(",Decline,", download, StringComparison.Ordinal);

        async Task<string> ReadDecision()
        {
            if (Assert.Single(await DeliverPending()).Body is { } update)
            {
                var facts = update["metadata"]!.AsArray().ToLookup(fact => $"{fact!["label"]}", StringComparer.Ordinal);
                return $"{facts["Decision"].Single()!["value"]}, {facts["Round"].Single()!["value"]}";
            }

            var metadata = (await tracker.Calls($"test_status?partner_interview_id={id}"))["metadata"]!;
            return $"{metadata["Decision"]}, {metadata["Round"]}";
        }
    }

    [Fact]
    public async Task Ashby_cancels_an_invitation_and_can_start_a_new_one()
    {
        var (_, assessment, ashby) = await Connect("ashby", Choice);
        var id = (string)(await ashby.Calls("assessment.start", Start(assessment)))["results"]!["assessment_id"]!;
        var link = await Link();

        var canceled = await ashby.Calls("assessment.cancel", new { assessment_id = id });
        var unknown = await ashby.Calls("assessment.cancel", new { assessment_id = "4711" });
        var next = await ashby.Calls("assessment.start", Start(assessment));

        Assert.NotNull(canceled["results"]!["update_request"]!["cancelled_reason"]);
        Assert.True(TrackerServer.IsUpdate(canceled["results"]!["update_request"]!));
        Assert.False((bool)unknown["success"]!);
        Assert.NotEqual(id, (string?)next["results"]!["assessment_id"]);
        await app.CreateClient().Page($"/assess/{link}", HttpStatusCode.NotFound);
        await app.CreateClient().Page($"/assess/{await Link()}");
    }

    [Fact]
    public async Task Ashby_is_told_when_the_team_withdraws_an_invitation()
    {
        var (team, assessment, ashby) = await Connect("ashby", Choice);
        var id = (Guid)(await ashby.Calls("assessment.start", Start(assessment)))["results"]!["assessment_id"]!;
        await Link();

        await app.Services.GetRequiredService<Candidates>().Withdraw(team.Owner, team.Id, id, Cancel);

        var update = Assert.Single(await DeliverPending()).Body!;
        Assert.True(TrackerServer.IsUpdate(update));
        Assert.Equal("The invitation was withdrawn.", (string?)update["cancelled_reason"]!["value"]);
    }

    [Fact]
    public async Task A_corrected_address_replaces_the_invitation_and_a_second_application_gets_no_second_attempt()
    {
        var (_, assessment, ashby) = await Connect("ashby", Choice);
        await ashby.Calls("assessment.start", Start(assessment, "typo@example.org"));
        var first = await Link();
        await ashby.Calls("assessment.start", Start(assessment));
        await Link();

        await ashby.Calls("assessment.start", Start(assessment, application: "other"), HttpStatusCode.Conflict);
        var refused =
            await ashby.Calls("assessment.start", Start(assessment, "none"), HttpStatusCode.UnprocessableEntity);

        await app.CreateClient().Page($"/assess/{first}", HttpStatusCode.NotFound);
        Assert.NotNull(Assert.Single(await DeliverPending()).Body!["cancelled_reason"]);
        Assert.Equal("Send an email address like name@example.org.", (string?)refused["message"]);
    }

    [Fact]
    public async Task An_update_that_Ashby_refuses_with_status_200_has_not_arrived()
    {
        var (team, assessment, _) = await Connect("ashby", Choice);
        var ashby = await Connect(team, "ashby", "a-wrong-key");
        await ashby.Calls("assessment.start", Start(assessment));

        await Finish(team, "0");
        await DeliverPending();

        Assert.Contains(
            "Ashby refused the update (invalid_input). Next try", await Deliveries(team), StringComparison.Ordinal);
        await Disconnect(team);
        Assert.DoesNotContain("to Ashby", await Deliveries(team), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_delivery_that_throws_is_recorded_as_a_failed_attempt()
    {
        var (team, assessment, ashby) = await Connect("ashby", Choice);
        await ashby.Calls("assessment.start", Start(assessment));
        await Finish(team, "0");
        await app.Services.GetRequiredService<TimedEvents>().PublishDue(Cancel);
        var delivery = Assert.Single(await app.Services.GetRequiredService<DeliveryQueue>().Take(10, Cancel));
        using var sender = ActivatorUtilities.CreateInstance<WebhookSender>(app.Services);

        await sender.Deliver(delivery with { IsForTracker = false, Address = "not a URL" }, Cancel);

        Assert.Contains("an error on our side. Next try", await Deliveries(team), StringComparison.Ordinal);
        await Disconnect(team);
    }

    [Fact]
    public async Task A_key_works_for_its_own_team_and_system_until_it_is_replaced_or_disconnected()
    {
        var (team, assessment, first) = await Connect("greenhouse", Choice);
        var (_, _, stranger) = await Connect("greenhouse", Choice);
        var id = (await first.Calls("send_test", Test(assessment)))["partner_interview_id"];
        await Link();

        await stranger.Calls("send_test", Test(assessment), HttpStatusCode.NotFound);
        await stranger.Calls($"test_status?partner_interview_id={id}", status: HttpStatusCode.NotFound);
        await (first with { Name = "ashby" }).Calls("assessment.list", new { }, HttpStatusCode.Forbidden);
        await first.Calls("send_test", new { url = "ftp://localhost/" }, HttpStatusCode.BadRequest);
        var second = await Connect(team, "greenhouse", "");
        await first.Calls("list_tests", status: HttpStatusCode.Unauthorized);
        await second.Calls($"test_status?partner_interview_id={id}");
        await Disconnect(team);
        await second.Calls("list_tests", status: HttpStatusCode.Unauthorized);
        Assert.Equal(0L, await app.Query("SELECT count(*) FROM webhooks WHERE secret LIKE 'interview%'"));
    }

    [Fact]
    public async Task Without_the_setting_an_address_from_a_request_reaches_no_private_network()
    {
        var (team, assessment, greenhouse) = await Connect("greenhouse", Choice);
        await greenhouse.Calls(
            "send_test", Test(assessment, app.Systems.Address.Replace("http:", "https:", StringComparison.Ordinal)));
        await Finish(team, "0");
        await app.Services.GetRequiredService<TimedEvents>().PublishDue(Cancel);
        using var guarded = new WebhookClient(new WebhookUrlPolicy(allowsPrivate: false), TimeProvider.System);
        var client = ActivatorUtilities.CreateInstance<TrackerClient>(app.Services, guarded);
        var connections = app.Systems.Connections;

        var due = (await app.Services.GetRequiredService<DeliveryQueue>().Take(10, Cancel)).Single();

        Assert.Equal(new DeliveryOutcome(HasArrived: false, "Couldn't connect"), await client.Send(due, Cancel));
        Assert.Equal(connections, app.Systems.Connections);
    }

    private static object Start(
        string assessment, string email = "ada@example.org", string application = "3ae2b801") => new
        {
            assessment_type_id = Last(assessment),
            candidate = new
            {
                ashby_id = "e9ed20fd",
                first_name = "Ada",
                last_name = "Lovelace",
                email,
                ashby_profile_url = "https://ashby.example/c",
            },
            application = new { ashby_id = application, status = "Active" },
            job = new { ashby_id = "4071538b", name = "Senior engineer", ashby_job_url = "https://ashby.example/j" },
        };

    private static string Last(string address) => address.Split('/')[^1];

    private static async Task<string> Deliveries(HiringTeam team) => Space().Replace(
        (await team.Browser.Page($"/teams/{team.Id}/integrations")).QuerySelector("main")!.TextContent, " ");

    private static async Task Disconnect(HiringTeam team)
    {
        var page = $"/teams/{team.Id}/integrations";
        using var answer = await team.Browser.Submit(page, "button[form$=-disconnect]");
        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
    }

    [GeneratedRegex(@"\s+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Space();

    [GeneratedRegex(@"/assess/(?<key>[\w-]+)", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex LinkKey();

    private object Test(string assessment, string? server = null) => new
    {
        partner_test_id = Last(assessment),
        candidate = new
        {
            first_name = "Harry",
            last_name = "Potter",
            preferred_name = "The Chosen One",
            resume_url = (string?)null,
            phone_number = "123-456-7890",
            email = "hpotter@example.org",
            greenhouse_profile_url = "https://greenhouse.example/people/17681532?application_id=26234709",
        },
        sent_by = "test_sender@example.org",
        url = $"{server ?? app.Systems.Address}/integrations/testing_partners/take_home_tests/12345",
    };

    private async Task<(HiringTeam Team, string Assessment, Tracker Tracker)> Connect(
        string name, params string[] questions)
    {
        var team = await HiringTeam.Create(app);
        return (team, await team.Assesses(questions), await Connect(team, name, TrackerServer.AshbyKey));
    }

    private async Task<Tracker> Connect(HiringTeam team, string name, string secret)
    {
        using var connected = await team.Browser.Submit(
            $"/teams/{team.Id}/integrations", $"form:has([value={name}])", ("secret", secret), ("replace", "on"));
        return new Tracker(app, name, (await connected.Page()).QuerySelector("#tracker-key")!.GetAttribute("value")!);
    }

    /// <summary>Takes the next invitation's assessment. In real time, its start would be delivered by then.</summary>
    private async Task Finish(HiringTeam team, params string[] answers)
    {
        await team.Answers(await Link(), answers);
        var queue = app.Services.GetRequiredService<DeliveryQueue>();
        var start = Assert.Single(await queue.Take(1, Cancel));
        Assert.Contains("started", start.Body, StringComparison.Ordinal);
        await queue.RecordOutcome(start.Id, new DeliveryOutcome(HasArrived: true, "Delivered"), Cancel);
    }

    /// <summary>The key of the link in the next invitation.</summary>
    private async Task<string> Link()
    {
        while (true)
        {
            if (LinkKey().Match((await app.Smtp.Next()).TextBody!) is { Success: true } link)
            {
                return link.Groups["key"].Value;
            }
        }
    }

    /// <summary>Runs the background jobs and returns the calls that the fake server received.</summary>
    private async Task<List<TrackerServer.Call>> DeliverPending()
    {
        var (queue, client) =
            (app.Services.GetRequiredService<DeliveryQueue>(), app.Services.GetRequiredService<TrackerClient>());
        await app.Services.GetRequiredService<TimedEvents>().PublishDue(Cancel);
        foreach (var due in await queue.Take(10, Cancel))
        {
            await queue.RecordOutcome(due.Id, await client.Send(due, Cancel), Cancel);
        }

        return app.Systems.Calls();
    }

    private async Task Marks(HiringTeam team, string assessment) =>
        (await app.Services.GetRequiredService<BlindGrading>().GradeNext(
            (await team.Joins(
                TeamRole.Reviewer)).User, team.Id, Guid.Parse(Last(assessment)), new(1, []), Cancel)).Succeeded();

    private async Task Decides(HiringTeam team, string candidate) =>
        (await app.Services.GetRequiredService<CandidateDecisions>().Decide(
        team.Owner, team.Id, Guid.Parse(candidate), Decision.Advance, "Strong", Cancel)).Succeeded();

    /// <summary>An applicant tracking system that calls the app.</summary>
    private sealed record Tracker(App App, string Name, string Key)
    {
        public async Task<JsonNode> Calls(string call, object? body = null, HttpStatusCode status = HttpStatusCode.OK)
        {
            using var client = App.CreateClient();
            using var request =
                new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, $"/api/v1/{Name}/{call}");
            request.Content = body is null ? null : JsonContent.Create(body);
            request.Headers.Authorization = new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"{Key}:")));
            using var answer = await client.SendAsync(request, Cancel);
            var text = await answer.Content.ReadAsStringAsync(Cancel);
            Assert.True(answer.StatusCode == status, $"{call} answers {(int)answer.StatusCode}: {text}");
            return JsonNode.Parse(text)!;
        }
    }
}
