using System.Collections.Concurrent;
using System.Net;
using Interview.Data.Hiring;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;
using Npgsql;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>Every page opens for each kind of person.</summary>
public abstract class OpeningTests(Chromium chromium, FilledApp app) : TourTest(chromium, app)
{
    protected async Task OpenEveryPageAsEveryone()
    {
        var people = new Dictionary<string, Visitor>(StringComparer.Ordinal)
        {
            ["new visitor"] = Visitor,
            ["learner"] = await CreateVisitor(),
            ["candidate"] = await CreateVisitor(),
        };
        await (await QuizPage.Start(people["learner"].Page)).Check(0);
        var attempt = $"/assess/{(await Tour.Invite()).Key}";
        await people["candidate"].Page.GotoAsync(attempt);
        await people["candidate"].Page.GetByRole(AriaRole.Button, new() { Name = "Start the clock" }).ClickAsync();
        await new QuizPage(people["candidate"].Page).IsAt(1);
        foreach (var role in Enum.GetNames<TeamRole>())
        {
            people[role] = await SignIn(await CreateVisitor(), role);
        }

        string[] addresses = [.. Tour.Addresses, attempt, new Uri(people["learner"].Page.Url).AbsolutePath];
        var failures = new ConcurrentBag<string>();
        await Task.WhenAll(people.Select(async person =>
        {
            using var client = await person.Value.Client(App.Address);
            foreach (var address in addresses)
            {
                using var request = new HttpRequestMessage(HttpMethod.Head, address);
                using var answer = await client.SendAsync(request, TestContext.Current.CancellationToken);
                var isThere = person.Key == Tour.Owner && Addresses.Contains(address, StringComparer.Ordinal);
                if (answer.StatusCode != HttpStatusCode.OK && (isThere || answer.StatusCode != HttpStatusCode.NotFound))
                {
                    failures.Add($"{address} answers {answer.StatusCode} to the {person.Key}");
                }
            }
        }));

        Assert.True(failures.IsEmpty, string.Join('\n', failures));
    }
}

public sealed class OpeningOnPostgreSql(Chromium chromium, FilledPostgreSqlApp app)
    : OpeningTests(chromium, app), IClassFixture<FilledPostgreSqlApp>
{
    [Fact]
    public async Task Every_page_opens_for_everyone_and_gives_its_connections_back()
    {
        await OpenEveryPageAsEveryone();

        await using var source = NpgsqlDataSource.Create(app.Connection);
        await using var count = source.CreateCommand(
            "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database()");
        Assert.InRange((long)(await count.ExecuteScalarAsync(TestContext.Current.CancellationToken))!, 1, 40);
    }
}

[Collection(nameof(Filled))]
public sealed class OpeningOnSqlite(Chromium chromium, FilledApp app) : OpeningTests(chromium, app)
{
    [Fact]
    public Task Every_page_opens_for_everyone() => OpenEveryPageAsEveryone();
}

/// <summary>Shares one app among the read-only tests.</summary>
[CollectionDefinition(nameof(Filled))]
public sealed class Filled : ICollectionFixture<FilledApp>;
