using System.IO.Compression;
using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Accounts;

public sealed class OwnDataTests(App app) : IClassFixture<App>
{
    private const string Question = "replication/quorum-overlap";

    private readonly HttpClient _browser = app.CreateClient();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task All_data_can_be_had_as_json()
    {
        await _browser.Answer(Question, ("answer", "0"));
        var email = await _browser.Register();

        var data = JsonElement.Parse(await _browser.GetStringAsync(Address("/account/data.json"), Cancel));

        var answer = Assert.Single(data.GetProperty("answers").EnumerateArray());
        var account = Assert.Single(data.GetProperty("account").EnumerateArray());
        Assert.Equal(Question, answer.GetProperty("questionId").GetString());
        Assert.Equal(email, account.GetProperty("email").GetString());
        Assert.Equal(answer.GetProperty("seed").GetRawText(), answer.GetProperty("seedText").GetString());
    }

    [Theory]
    [InlineData("/account/data.json")]
    [InlineData("/account/data.zip")]
    public async Task No_cache_keeps_a_download(string address)
    {
        await _browser.Answer(Question, ("answer", "0"));

        using var download = await _browser.GetAsync(Address(address), Cancel);

        Assert.Equal(HttpStatusCode.OK, download.StatusCode);
        Assert.True(download.Headers.CacheControl!.NoStore);
    }

    [Fact]
    public async Task All_data_can_be_had_as_tables_in_which_no_text_is_a_formula()
    {
        await _browser.Answer(Question, ("answer", "0"));
        await _browser.Register();
        await app.Query(
            "UPDATE accounts SET email = '=1+1@example.org' "
            + "WHERE id = (SELECT user_id FROM attempts ORDER BY at DESC LIMIT 1)");

        var file = await _browser.GetStreamAsync(Address("/account/data.zip"), Cancel);
        await using var zip = await ZipArchive.CreateAsync(file, ZipArchiveMode.Read, false, null, Cancel);

        Assert.Contains(Question, await Text(zip, "answers.csv"), StringComparison.Ordinal);
        Assert.Contains("'=1+1@example.org", await Text(zip, "account.csv"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("-5", "-5")]
    [InlineData("+1.5e3", "+1.5e3")]
    [InlineData("-5+cmd", "'-5+cmd")]
    [InlineData("@SUM(1)", "'@SUM(1)")]
    public async Task A_plain_number_stays_one_in_a_table(string email, string cell)
    {
        await _browser.Answer(Question, ("answer", "0"));
        await _browser.Register();
        await app.Query(
            "UPDATE accounts SET email = $email "
            + "WHERE id = (SELECT user_id FROM attempts ORDER BY at DESC LIMIT 1)",
            ("$email", email));

        var file = await _browser.GetStreamAsync(Address("/account/data.zip"), Cancel);
        await using var zip = await ZipArchive.CreateAsync(file, ZipArchiveMode.Read, false, null, Cancel);

        Assert.Matches($",\"?{Regex.Escape(cell)}\"?,", await Text(zip, "account.csv"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Deleting_leaves_nothing_with_or_without_an_account(bool hasAccount)
    {
        var others = await app.Count("attempts");
        await _browser.Answer(Question, ("answer", "0"));
        var users = await app.Count("users");
        var email = hasAccount ? await _browser.Register() : Owner.NewAddress();

        using var answer = await _browser.Submit("/account/data", "main form", ("sure", "on"));

        Assert.Contains("Your data is deleted", await answer.Text(), StringComparison.Ordinal);
        Assert.Contains("Hiring teams keep your answers", await answer.Text(), StringComparison.Ordinal);
        Assert.Equal("\"storage\"", Assert.Single(answer.Headers.GetValues("Clear-Site-Data")));
        Assert.Equal(others, await app.Count("attempts"));
        Assert.Equal(users - 1, await app.Count("users"));
        var after = (await _browser.Page("/account/data")).Body!.TextContent;
        Assert.Contains("We store nothing about you", after, StringComparison.Ordinal);
        using var signIn = await _browser.SignIn(email);
        Assert.Equal(HttpStatusCode.OK, signIn.StatusCode);
    }

    [Fact]
    public async Task Nothing_is_deleted_unless_somebody_is_sure()
    {
        await _browser.Answer(Question, ("answer", "0"));

        using var answer = await _browser.Submit("/account/data", "main form");

        Assert.Contains("Delete everything", await answer.Text(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Who_is_not_known_has_no_data()
    {
        using var answer = await _browser.GetAsync(Address("/account/data.json"), Cancel);

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
    }

    private static Uri Address(string address) => new(address, UriKind.Relative);

    private static async Task<string> Text(ZipArchive zip, string file)
    {
        using var reader = new StreamReader(await zip.GetEntry(file)!.OpenAsync(Cancel));
        return await reader.ReadToEndAsync(Cancel);
    }
}
