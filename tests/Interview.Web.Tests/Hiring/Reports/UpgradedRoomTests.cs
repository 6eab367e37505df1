using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Interview.Architecture.Tests;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Data.Sqlite;

namespace Interview.Web.Tests.Hiring.Reports;

/// <summary>
/// Upgrades the mock rooms in <c>candidate-rooms.sql</c>. The expected grades and words are what the pages showed
/// for the same rows while these were still mock rooms.
/// </summary>
public sealed partial class UpgradedRoomTests(UpgradedRoomTests.RoomsApp app)
    : IClassFixture<UpgradedRoomTests.RoomsApp>
{
    private const string Interviewer = "01a2e6be8c2f74a7ba45a71c24dabaec@example.org";
    private const string Curator = "01a2e6be8d7f78129f084fd7586a45a8@example.org";
    private const string Test =
        "/teams/01a2e6be-914e-755f-bf46-94097bfa4549/assessments/01a2e6be-960f-72e6-8e1f-4d952107ff56";
    private const string Report = $"{Test}/candidates/01a2e6be-9c0d-748c-ba11-e994951db487/report";
    private const string Hosted = "01a2e6bf-0000-7000-8000-000000000001";
    private const string Attached = "01a2e6bf-0000-7000-8000-000000000002";
    private const string Unfinished = "01a2e6bf-0000-7000-8000-000000000003";
    private const string PrivateNotes = "Ask Sam for a second opinion.";

    [Fact]
    public async Task The_candidates_page_keeps_each_score_and_note()
    {
        var page = await (await SignIn(Curator)).Page(Report);

        Assert.Equal(
            [
                "Design a URL shortener",
                "Design a URL shortener",
                "Asked about their own answers", "1. Two of three: Couldn't explain it",
                "4 of 6 graded points", "Clarify: 3 of 3 points", "Estimate: 1 of 2 points", "Design: not graded",
                "Defend: not graded", "Drills: 0 of 1 points",
                "Calm, and asked <b>good</b> questions.",
                "Design a URL shortener",
                "1 of 1 graded points", "Clarify: 1 of 1 points", "Estimate: not graded", "Design: not graded",
                "Defend: not graded", "Drills: not graded",
                "We practiced before they applied.",
                "Design a URL shortener",
                "Asked about their own answers", "1. Two of three: Partly",
            ],
            ListTexts(page, "[aria-labelledby=interviews] :is(h3, strong, li, blockquote)"));
    }

    [Fact]
    public async Task A_hosted_room_keeps_its_grades_documents_and_conversation()
    {
        string[] expected =
        [
            "Strongest: Clarify (3 of 3)", "Weakest: Estimate (1 of 2)", "26 min 0 s of 45 min",
            "7 min 35 s, planned 5 min", "Met: Asks about custom aliases. Do links expire",
            "Met: Asks whether links can change or be taken down.", "Met: Asks how exact click counts must be.",
            "Missed: Gets about 70 writes and 4,200 reads a second.",
            "Met: Derives the code length from the total number of links.",
            "Not graded: Compares two ways to generate codes", "Missed: Names the cause before the fix.",
            "This claim broke: Every read sees the latest acknowledged write.",
            "Predicted: The replica is behind.", "position-token Result: Repaired",
            "both get it. Result: Not repaired",
            "Codes have seven characters.", "reads = 4200 * 3", "(not counted): I would add a cache.",
            "1:05 Candidate: Do links <i>expire</i>?", "2:10 Interviewer: Not by default.",
            "9:45 Interviewer: How many reads? Take your time.",
            "14:05 Interviewer: How do you come up with a new code?",
            "23:50 Interviewer: One more. Two customers claim the alias launch at the same moment.",
            "Link API", "Link store", "Late cache",
        ];

        var text = await ReadPage(Curator, $"{Report}/interviews/{Hosted}");

        Assert.All(expected, words => Assert.Contains(words, text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_attached_mock_keeps_its_run_and_its_fix_but_not_the_candidates_own_grades()
    {
        string[] expected =
        [
            "Result: Too slow.", "Not judged: The CDN has no load.", "6:30 Interviewer: Why that cache?",
            "Met: Asks about custom aliases.", "Not graded: Asks whether links can change",
            "Predicted: It reads from a follower.",
            "Ask the leader whenever a replica doesn't have the link. That works, but I haven't run it.",
        ];

        var text = await ReadPage(Curator, $"{Report}/interviews/{Attached}");

        Assert.All(expected, words => Assert.Contains(words, text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Only_the_interviewer_reads_their_private_notes()
    {
        const string Page = $"{Report}/interviews/{Hosted}";

        Assert.Contains(PrivateNotes, await ReadPage(Interviewer, Page), StringComparison.Ordinal);
        Assert.Contains(PrivateNotes, await Download(Interviewer, "/account/data.json"), StringComparison.Ordinal);
        Assert.DoesNotContain(PrivateNotes, await ReadPage(Curator, Page), StringComparison.Ordinal);
        Assert.DoesNotContain(
            PrivateNotes, await Download(Interviewer, $"{Report}/file.html"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Downloads_keep_the_scores_and_the_notes()
    {
        var table = await Download(Curator, $"{Test}/export.csv?table=interviews");
        var file = await Download(Curator, $"{Report}/file.html");

        Assert.Equal(
            [
                "2,Second Name,Design a URL shortener,2027-01-05,Clarify,3,3,second@example.org",
                "2,Second Name,Design a URL shortener,2027-01-05,Sizing,1,2,second@example.org",
                "2,Second Name,Design a URL shortener,2027-01-05,High-level design,,0,second@example.org",
                "2,Second Name,Design a URL shortener,2027-01-05,Deep dive,,0,second@example.org",
                "2,Second Name,Design a URL shortener,2027-01-05,What if,0,1,second@example.org",
                "2,Second Name,Design a URL shortener,2027-01-05,Clarify,1,1,second@example.org",
            ],
            table.ReplaceLineEndings("\n").Split('\n')[1..7]);
        Assert.Contains("We practiced before they applied.", file, StringComparison.Ordinal);
        Assert.Contains("Codes have seven characters.", file, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_room_that_never_ended_keeps_its_words_but_is_no_result()
    {
        var table = await Download(Curator, $"{Test}/export.csv?table=interviews");
        var text = await ReadPage(Curator, $"{Report}/interviews/{Unfinished}");

        // Two rooms ended, and the mock has five stages.
        Assert.Equal(10, table.Split('\n').Count(row => row.Contains("Second Name", StringComparison.Ordinal)));
        Assert.Contains("My connection is dropping.", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_hosted_room_is_no_longer_a_mock_but_an_attached_one_is()
    {
        var browser = await SignIn(Interviewer);

        await browser.Page($"/mock/sessions/{Hosted}/report", HttpStatusCode.NotFound);
        await browser.Page($"/mock/sessions/{Attached}/report");
    }

    private static IEnumerable<string> ListTexts(IDocument page, string selector) =>
        page.QuerySelectorAll(selector).Select(element => element.TextContent.Trim());

    [GeneratedRegex(@"\s+", RegexOptions.None, 1000)]
    private static partial Regex Whitespace();

    private async Task<string> ReadPage(string email, string address)
    {
        var page = await (await SignIn(email)).Page(address);
        return Whitespace().Replace(string.Join(' ', ListTexts(page, "main :is(p, blockquote, svg)")), " ");
    }

    private async Task<string> Download(string email, string address) =>
        await (await SignIn(email)).GetStringAsync(
            new Uri(address, UriKind.Relative), TestContext.Current.CancellationToken);

    private async Task<HttpClient> SignIn(string email)
    {
        var shown = Repository.Files("tests/Interview.Data.Tests/Formats", "8.json").Single();
        var account = JsonElement.Parse(await File.ReadAllTextAsync(shown)).GetProperty("account");
        var browser = app.CreateClient();
        using var signedIn = await browser.SignIn(email, account.GetProperty("password").GetString()!);
        return browser;
    }

    /// <summary>The app with data format 8's database, and the added rooms.</summary>
    public sealed class RoomsApp : App
    {
        public RoomsApp()
        {
            var released = Repository.Files("tests/Interview.Data.Tests/Formats", "8.sqlite").Single();
            var rooms = Repository.Files("tests/Interview.Web.Tests/Hiring/Reports", "candidate-rooms.sql").Single();
            File.Copy(released, new SqliteConnectionStringBuilder(Connection).DataSource, overwrite: true);
            using var connection = new SqliteConnection($"{Connection};Pooling=False");
            connection.Open();
            using var command = new SqliteCommand(File.ReadAllText(rooms), connection);
            command.ExecuteNonQuery();
        }
    }
}
