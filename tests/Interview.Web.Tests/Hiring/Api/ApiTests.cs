using System.Net;
using System.Text.Json;
using Interview.Data.Hiring.Assessing;
using Interview.Web.Hiring.Api;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Api;

public sealed class ApiTests(SmallApp app) : IClassFixture<SmallApp>
{
    private static readonly object Three = People("a@example.org", "b@example.org", "c@example.org");

    [Fact]
    public async Task An_invitation_has_its_own_deadline_and_a_status_beside_the_released_state()
    {
        var (client, assessment) = await Assessment("ManageCandidates");
        var url = $"/assessments/{assessment}/candidates";
        var closesAt = (await client.Gets($"/assessments/{assessment}")).GetProperty("closesAt").GetDateTimeOffset();
        var deadline = closesAt.AddHours(-2).ToOffset(TimeSpan.FromHours(-8));

        await client.Sends(HttpMethod.Post, url, HttpStatusCode.BadRequest, Invite(closesAt.AddDays(1)));
        var invited = await client.Sends(HttpMethod.Post, url, HttpStatusCode.Created, Invite(deadline));
        var list = await client.Gets(url);
        var candidate = $"{url}/{Text(invited, "candidates", 0, "id")}";
        await client.Sends(
            HttpMethod.Patch, candidate, HttpStatusCode.BadRequest, new { deadline = DateTimeOffset.UnixEpoch });
        await client.Sends(HttpMethod.Patch, candidate, HttpStatusCode.NoContent, new { deadline = closesAt });

        Assert.Equal(("undelivered", "invited"), (Text(list, "items", 0, "status"), Text(list, "items", 0, "state")));
        Assert.Equal((deadline, closesAt), (GetDeadline(list), GetDeadline(await client.Gets(url))));

        static object Invite(DateTimeOffset deadline) =>
            new { candidates = new[] { new { name = "Ann", email = "a@example.org", deadline } }, sendEmails = true };

        static DateTimeOffset GetDeadline(JsonElement page) =>
            page.GetProperty("items")[0].GetProperty("deadline").GetDateTimeOffset();
    }

    [Fact]
    public async Task The_OpenAPI_document_describes_every_webhook_event_in_the_manual()
    {
        var document = await new ApiClient(app.CreateClient()).Gets("/openapi.json");
        var manual = await app.CreateClient().Page("/docs/api");

        var events = manual.QuerySelectorAll("td:first-child code").Select(code => code.TextContent)
            .Where(name => name.Contains('.', StringComparison.Ordinal));
        Assert.Equal(events, document.GetProperty("webhooks").EnumerateObject().Select(webhook => webhook.Name));
        Assert.Contains("candidateId", $"{document.GetProperty("components")}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_invites_candidates_pages_through_them_and_withdraws_one()
    {
        var (client, assessment) = await Assessment("ManageCandidates");
        var candidates = $"/assessments/{assessment}/candidates";

        var invited = await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.Created, Three);
        var first = await client.Gets($"{candidates}?limit=2");
        var second = await client.Gets($"{candidates}?limit=2&after={first.GetProperty("next")}");
        Assert.Equal(3, (await client.Gets($"{candidates}?limit=")).GetProperty("items").GetArrayLength());
        var (id, link) = (Text(invited, "candidates", 0, "id"), Text(invited, "candidates", 0, "link"));
        await client.Sends(HttpMethod.Delete, $"{candidates}/{id}", HttpStatusCode.NoContent);

        Assert.Equal(["a@example.org", "b@example.org"], Emails(first));
        Assert.Equal(["c@example.org"], Emails(second));
        Assert.Equal(JsonValueKind.Null, second.GetProperty("next").ValueKind);
        Assert.Equal("withdrawn", Text(await client.Gets(candidates), "items", 0, "state"));
        await app.CreateClient().Page(new Uri(link).AbsolutePath, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task The_same_request_invites_once_and_its_key_fits_no_other_request()
    {
        var (client, assessment) = await Assessment("ManageCandidates");
        var candidates = $"/assessments/{assessment}/candidates";

        var first = await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.Created, Three, "one");
        var again = await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.Created, Three, "one");
        await client.Sends(
            HttpMethod.Post, candidates, HttpStatusCode.UnprocessableEntity, People("d@example.org"), "one");

        Assert.Equal(first.GetRawText(), again.GetRawText());
        Assert.Equal(3, (await client.Gets(candidates)).GetProperty("items").GetArrayLength());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_retry_is_refused_once_its_candidate_was_deleted_or_withdrawn(bool isDeleted)
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var assessment = (await owner.Assesses(team, await owner.Publishes(team))).Split('/')[^2];
        var client = await ApiClient.Create(app, owner, team, "ManageCandidates");
        var url = $"/assessments/{assessment}/candidates";
        var first = await client.Sends(HttpMethod.Post, url, HttpStatusCode.Created, Three, "one");
        var id = Guid.Parse(Text(first, "candidates", 1, "id")!);
        if (isDeleted)
        {
            await app.Services.GetRequiredService<CandidateData>()
                .Delete(owner.Id, Guid.Parse(team.Split('/')[^1]), id, TestContext.Current.CancellationToken);
        }
        else
        {
            await client.Sends(HttpMethod.Delete, $"{url}/{id}", HttpStatusCode.NoContent);
        }

        var refusal = await client.Sends(HttpMethod.Post, url, HttpStatusCode.Conflict, Three, "one");

        Assert.Contains("no longer works", refusal.GetProperty("detail").GetString(), StringComparison.Ordinal);
        Assert.Equal(
            [$"{first.GetProperty("candidates")[0]}", $"{first.GetProperty("candidates")[2]}"],
            refusal.GetProperty("candidates").EnumerateArray().Select(candidate => $"{candidate}"));
    }

    [Fact]
    public async Task A_mistake_names_its_candidate_and_an_own_id_comes_back_also_if_it_is_a_number()
    {
        var (client, assessment) = await Assessment("ManageCandidates");
        var candidates = $"/assessments/{assessment}/candidates";
        var good = new { name = "Ann", email = "a@example.org", externalId = 4711 };
        object?[] people = [good, new { name = "Ben", email = "b", externalId = new string('x', 201) }, null];

        var refused = await client.Sends(
            HttpMethod.Post, candidates, HttpStatusCode.BadRequest, new { candidates = people });
        await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.Created, new { candidates = people[..1] });

        Assert.Equal(
            ["1 email", "1 externalId", "2 name", "2 email"],
            refused.GetProperty("errors").EnumerateArray()
                .Select(error => $"{error.GetProperty("index")} {error.GetProperty("field")}"));
        Assert.Contains("candidates[1].email", refused.GetProperty("detail").GetString(), StringComparison.Ordinal);
        Assert.Equal("4711", Text(await client.Gets(candidates), "items", 0, "externalId"));
    }

    [Fact]
    public async Task A_repeated_request_says_again_that_no_emails_are_sent()
    {
        var (client, assessment) = await Assessment("ManageCandidates");
        var candidates = $"/assessments/{assessment}/candidates";
        var body = new { candidates = new[] { new { name = "Ann", email = "a@example.org" } }, sendEmails = true };

        var first = await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.Created, body, "one");
        var again = await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.Created, body, "one");

        Assert.Equal(first.GetRawText(), again.GetRawText());
        Assert.Equal(JsonValueKind.String, again.GetProperty("emailProblem").ValueKind);
        Assert.Equal("This site doesn't send emails.", Text(await client.Gets(candidates), "items", 0, "emailProblem"));
    }

    [Fact]
    public async Task Who_is_invited_already_gets_another_attempt_only_on_request()
    {
        var (client, assessment) = await Assessment("ManageCandidates");
        var candidates = $"/assessments/{assessment}/candidates";
        await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.Created, People("a@example.org"));
        var again = new { candidates = new[] { new { name = "Ann", email = "a@example.org" } }, inviteAgain = true };

        var more = People("A@example.org", "b@example.org", "c@example.org", "c@example.org");
        var refused = await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.Conflict, more, "one");
        await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.Created, again, "one");

        Assert.Equal("""["A@example.org","c@example.org"]""", refused.GetProperty("alreadyInvited").GetRawText());
        Assert.Equal(["a@example.org", "a@example.org"], Emails(await client.Gets(candidates)));
    }

    [Fact]
    public async Task A_program_gives_extra_time_to_a_candidate_who_is_invited()
    {
        var (client, assessment) = await Assessment("ManageCandidates");
        var candidates = $"/assessments/{assessment}/candidates";
        var invited = await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.Created, Three);
        var first = $"{candidates}/{Text(invited, "candidates", 0, "id")}";

        await client.Sends(HttpMethod.Patch, first, HttpStatusCode.NoContent, new { extraMinutes = 15 });
        await client.Sends(HttpMethod.Patch, first, HttpStatusCode.BadRequest, new { extraMinutes = 1441 });
        await client.Sends(HttpMethod.Patch, first, HttpStatusCode.BadRequest, new { minutes = 5 });

        var listed = (await client.Gets(candidates)).GetProperty("items").EnumerateArray();
        Assert.Equal([15, 0, 0], listed.Select(element => element.GetProperty("extraMinutes").GetInt32()));
    }

    [Fact]
    public async Task Every_failure_is_told_as_problem_details()
    {
        var (client, assessment) = await Assessment("ManageCandidates");
        var (other, foreign) = await Assessment("ReadResults");
        var nobody = new ApiClient(app.CreateClient());
        var candidates = $"/assessments/{assessment}/candidates";

        await nobody.Gets("/assessments", HttpStatusCode.Unauthorized);
        await other.Gets("/sets", HttpStatusCode.Forbidden);
        await client.Gets($"/assessments/{foreign}", HttpStatusCode.NotFound);
        await client.Gets($"/assessments/{foreign}/candidates", HttpStatusCode.NotFound);
        await other.Gets($"/assessments/{assessment}/results", HttpStatusCode.NotFound);
        await client.Gets("/nothing", HttpStatusCode.NotFound);
        await client.Gets($"{candidates}?limit=many", HttpStatusCode.BadRequest);
        await client.Gets($"{candidates}?after=nobody", HttpStatusCode.BadRequest);
        await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.BadRequest, "no object");
        await client.Sends(HttpMethod.Post, candidates, HttpStatusCode.BadRequest, People("no address"));
        await client.Sends(HttpMethod.Put, candidates, HttpStatusCode.MethodNotAllowed, Three);
    }

    [Theory]
    [InlineData("Some Name,\n\nyour account is locked.")]
    [InlineData("Open https://example.org/login")]
    public async Task A_name_is_one_line_without_a_link(string name)
    {
        var (client, assessment) = await Assessment("ManageCandidates");
        var people = new { candidates = new[] { new { name, email = "a@example.org" } } };

        var problem = await client.Sends(
            HttpMethod.Post, $"/assessments/{assessment}/candidates", HttpStatusCode.BadRequest, people);

        Assert.Contains("one line, no link", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_withdrawn_key_opens_nothing()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var client = await ApiClient.Create(app, owner, team, "ReadSets");
        await client.Gets("/sets");

        using var withdrawn = await owner.Browser.Submit($"{team}/integrations", "form:has([value^=withdraw-])");

        await client.Gets("/sets", HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task A_key_that_asks_too_often_has_to_wait_and_others_go_on()
    {
        var (client, _) = await Assessment("ReadSets");
        var (other, _) = await Assessment("ReadSets");
        app.Clock.Stop();
        for (var request = 0; request < ApiRateLimitFilter.MaxRequestsPerMinute; request++)
        {
            await client.Gets("/sets");
        }

        await client.Gets("/sets", HttpStatusCode.TooManyRequests);
        await other.Gets("/sets");
        app.Clock.Resume();
    }

    [Fact]
    public async Task The_reference_shows_what_the_document_has_and_nothing_of_the_site()
    {
        var document = await new ApiClient(app.CreateClient()).Gets("/openapi.json");
        var paths = document.GetProperty("paths").EnumerateObject().Select(path => path.Name).ToList();
        var page = await app.CreateClient().Page("/api");

        Assert.Contains("/api/v1/assessments/{assessment}/candidates", paths);
        Assert.All(paths, path => Assert.StartsWith("/api/v1/", path, StringComparison.Ordinal));
        Assert.All(paths, path => Assert.Contains(path, page.Body!.TextContent, StringComparison.Ordinal));
        Assert.Contains("candidates[].email", page.Body!.TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/openapi.json", "3.1")]
    [InlineData("/openapi-3.0.json", "3.0")]
    public async Task Generators_find_one_type_for_each_number(string address, string version)
    {
        var document = await new ApiClient(app.CreateClient()).Gets(address);

        var candidate = document.GetProperty("components").GetProperty("schemas").GetProperty("ApiCandidate");
        Assert.StartsWith(version, document.GetProperty("openapi").GetString(), StringComparison.Ordinal);
        Assert.Equal("integer", $"{candidate.GetProperty("properties").GetProperty("number").GetProperty("type")}");
        Assert.DoesNotContain("\"pattern\"", document.GetRawText(), StringComparison.Ordinal);
    }

    private static object People(params string[] emails) => new
    {
        candidates = emails.Select(email => new { name = "Some Name", email }),
    };

    private static IEnumerable<string?> Emails(JsonElement page) =>
        page.GetProperty("items").EnumerateArray().Select(element => element.GetProperty("email").GetString());

    private static string Text(JsonElement json, string list, int index, string field) =>
        json.GetProperty(list)[index].GetProperty(field).GetString()!;

    /// <summary>Creates a team with an assessment and an API client.</summary>
    private async Task<(ApiClient Client, string Assessment)> Assessment(string scope)
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var candidates = await owner.Assesses(team, await owner.Publishes(team));
        return (await ApiClient.Create(app, owner, team, scope), candidates.Split('/')[^2]);
    }
}
