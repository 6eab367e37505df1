using System.Net;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Mocks;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;
using HttpVisitor = Interview.Benchmarks.Circuits.Visitor;

namespace Interview.EndToEnd.Tests.Cluster;

public sealed class DeploymentTests(Chromium chromium, Site site) : SiteTest(chromium, site)
{
    [Fact]
    public async Task Sign_in_works_with_200_groups_in_the_token()
    {
        Site.Provider.GroupCount = 200;

        var page = await SignUp();

        await Expect(page.Locator("h1")).ToHaveTextAsync("Account");
    }

    [Fact]
    public async Task Three_hundred_simultaneous_quiz_starts_all_succeed()
    {
        // nginx spreads these loopback addresses over both nodes.
        const string Quiz = $"/quiz/{QuizPage.Slug}";
        var visitors = Enumerable.Range(0, 300)
            .Select(number => new IPAddress([127, 2, (byte)(number / 250), (byte)(1 + (number % 250))]))
            .Select(address => new HttpVisitor(Site.Address, address))
            .ToList();
        try
        {
            var forms = await Task.WhenAll(visitors.Select(visitor => visitor.Load(Quiz, Cancel)));

            var pages = await Task.WhenAll(visitors.Zip(
                forms, (visitor, form) => visitor.StartQuiz(form, "practice", Cancel)));

            Assert.Equal(300, pages.DistinctBy(page => page.Address).Count());
            Assert.All(pages, page => Assert.Contains("Question 1 of 30", page.Html, StringComparison.Ordinal));
        }
        finally
        {
            visitors.ForEach(visitor => visitor.Dispose());
        }
    }

    [Fact]
    public async Task Notes_reach_the_partner_with_six_more_streams_open()
    {
        var (interviewer, candidate) = await StartPartnerRound();
        await candidate.Page.EvaluateAsync("""
            () => {
                const { follows } = document.querySelector("mock-room").dataset;
                window.streams = Array.from({ length: 6 }, () => new EventSource(follows));
            }
            """);

        await candidate.Notes.FillAsync("One shared count");

        await Expect(interviewer.Page.Locator("#Notes .notes")).ToHaveTextAsync("One shared count");
    }

    [Fact]
    public async Task Room_updates_are_not_buffered_over_TLS_without_HTTP2()
    {
        var page = (await RoomPage.Enter(await NewBrowser(), "I interview a partner")).Page;
        var cookies = (await page.Context.CookiesAsync()).Select(cookie => $"{cookie.Name}={cookie.Value}");
        using var handler = new SocketsHttpHandler();
        handler.SslOptions.RemoteCertificateValidationCallback =
            (_, certificate, _, _) => certificate?.GetCertHashString() == Site.Thumbprint;
        using var client = new HttpClient(handler) { DefaultRequestVersion = HttpVersion.Version11 };
        client.DefaultRequestHeaders.Add("Cookie", string.Join("; ", cookies));
        client.DefaultRequestHeaders.Add("Accept", "text/event-stream");
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(30));

        using var events = new StreamReader(await client.GetStreamAsync($"{page.Url}/changes", deadline.Token));

        Assert.StartsWith("data: ", await events.ReadLineAsync(deadline.Token), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_operator_sees_the_connection_budget_and_an_outage()
    {
        var page = await SignUp();
        await Execute("UPDATE accounts SET is_operator = true");
        await page.GotoAsync("/operating");
        await Expect(page.GetByText("No backup yet").First).ToBeVisibleAsync();
        await Expect(page.Locator(".troubles [href^='/docs/operating']")).ToHaveCountAsync(0);

        await Execute("""
            INSERT INTO nodes (id, name, seen_at, figures)
            VALUES (gen_random_uuid(), 'third', now(), '{"MaxConnections": 102}')
            """);
        await page.ReloadAsync();
        await Expect(page.Locator(".troubles")).ToContainTextAsync("but it accepts only 97.");

        await Site.WhileDatabaseIsDown(async () =>
        {
            await page.ReloadAsync();
            await Expect(page.Locator(".troubles")).ToContainTextAsync("The database is down");
        });
    }

    [Fact]
    public async Task A_hidden_room_closes_its_stream_and_reopens_it_when_shown()
    {
        const string SetHidden = """
            value => {
                Object.defineProperty(document, "hidden", { value, configurable: true });
                document.dispatchEvent(new Event("visibilitychange"));
            }
            """;
        var page = (await StartPartnerRound()).Candidate.Page;
        await page.AddInitScriptAsync("""
            window.EventSource = class extends EventSource {
                constructor(address) { super(address); window.stream = this; }
            };
            """);
        await page.ReloadAsync();
        await page.WaitForFunctionAsync("() => window.stream?.readyState === EventSource.OPEN");

        await page.EvaluateAsync(SetHidden, true);
        Assert.True(await page.EvaluateAsync<bool>("stream.readyState === EventSource.CLOSED"));

        await page.EvaluateAsync(SetHidden, false);
        await page.WaitForFunctionAsync("() => stream.readyState === EventSource.OPEN");
    }

    [Fact]
    public async Task A_selected_option_survives_the_death_of_its_node()
    {
        var page = await NewBrowser();
        var quiz = await QuizPage.Start(page);
        var node = Site.NodeOf("/_blazor/negotiate");
        await quiz.Pick(2);
        await page.EvaluateAsync("window.isOld = true");

        await node.Kill();
        await node.Start();

        await page.WaitForFunctionAsync("() => !window.isOld");
        await Expect(quiz.Inputs.Nth(2)).ToBeCheckedAsync();
        await quiz.Primary.ClickAsync();
        await Expect(quiz.OpenTabNumber).ToHaveTextAsync("3");
    }

    private async Task<IPage> SignUp()
    {
        Site.Provider.Person++;
        var page = await NewBrowser();
        await page.GotoAsync("/account/sign-in");
        await page.GetByRole(AriaRole.Link, new() { Name = "Sign in with Company" }).ClickAsync();
        await Expect(page.Locator("h1")).ToHaveTextAsync("Create your account");
        await page.GetByRole(AriaRole.Button, new() { Name = "Create account" }).ClickAsync();
        await Expect(page.Locator("h1")).Not.ToHaveTextAsync("Create your account");
        return page;
    }

    private async Task Execute(string sql)
    {
        await using var command = Site.Database.CreateCommand(sql);
        await command.ExecuteNonQueryAsync(Cancel);
    }
}
