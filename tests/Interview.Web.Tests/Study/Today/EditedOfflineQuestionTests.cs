using System.IO.Compression;
using System.Net;
using System.Text.Json;
using Interview.Architecture.Tests;
using Interview.Data.Learning;
using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Questions.Tests;
using Interview.Web.Library.Answering;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

public sealed class EditedOfflineQuestionTests(EditedOfflineQuestionTests.EditedApp app)
    : IClassFixture<EditedOfflineQuestionTests.EditedApp>
{
    private const string ReleasedId = "replication/quorum-overlap";
    private const string ReleasedHash = "9f1b58d738c8dbc78b7c941d759c569803d9344dbcdb76b8b1e058173d45e6f0";

    private readonly HttpClient _browser = app.CreateClient();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    private OfflineSnapshots Snapshots => app.Services.GetRequiredService<OfflineSnapshots>();

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 0)]
    [InlineData(2, 0)]
    [InlineData(3, 1)]
    public async Task An_answer_is_graded_by_the_options_and_key_that_were_shown(int option, double score)
    {
        var shown = Bank.Restore("replication/overlap", Samples.SingleChoice
            .Replace("[x]", "[ ]", StringComparison.Ordinal)
            .Replace("## Why", "- [x] A quorum.\n\n## Why", StringComparison.Ordinal));
        await Snapshots.Save([shown]);

        Assert.Equal(HttpStatusCode.NoContent, await Put(shown, option));
        Assert.Equal(score, await GetScore());
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(3, 0)]
    public async Task An_answer_from_a_release_that_stored_no_text_counts(int option, double score)
    {
        var shown = Bank.Restore(ReleasedId, ReadReleased()[ReleasedId]);

        Assert.Equal(ReleasedHash, shown.ContentHash);
        Assert.Equal(HttpStatusCode.NoContent, await Put(shown, option));
        Assert.Equal(score, await GetScore());
    }

    [Fact]
    public async Task The_hash_of_another_question_is_rejected()
    {
        var other = Bank.Find("replication/overlap")!;
        await Snapshots.Save([other]);

        Assert.Equal(HttpStatusCode.UnprocessableEntity, await Put(other with { Id = ReleasedId }, option: 0));
    }

    [Fact]
    public void Every_released_text_can_still_be_read() => Assert.All(
        ReadReleased(), text => Assert.Equal(text.Value, ShippedContent.Bank.Restore(text.Key, text.Value).Source));

    private static Dictionary<string, string> ReadReleased()
    {
        using var resource = typeof(OfflineSnapshots).Assembly.GetManifestResourceStream("format-4-questions")!;
        using var json = new GZipStream(resource, CompressionMode.Decompress);
        return JsonSerializer.Deserialize<Dictionary<string, string>>(json)!;
    }

    private async Task<HttpStatusCode> Put(Question shown, int option)
    {
        string[] parts = [$"{PracticeOrder.Compute(shown).IndexOf(option)}"];
        var answer = new { question = shown.Id, content = shown.ContentHash, seed = "0", parts, secondsAgo = 60 };
        using var reply = await _browser.PutAsJsonAsync($"/practice/offline/answers/{Guid.NewGuid()}", answer, Cancel);
        return reply.StatusCode;
    }

    private async Task<double> GetScore()
    {
        var page = await _browser.Page("/practice/offline");
        var user = Guid.Parse(page.QuerySelector("offline-session")!.GetAttribute("owner")!);
        return Assert.Single(await app.Services.GetRequiredService<AnswerLog>().ListForUser(user, Cancel)).Score;
    }

    /// <summary>A bank in which a released question has been rewritten.</summary>
    public sealed class EditedApp : SmallApp
    {
        public EditedApp()
        {
            Bank.Write(
                $"questions/{ReleasedId}.md",
                Samples.SingleChoice.Replace("replication/overlap", ReleasedId, StringComparison.Ordinal));
        }
    }
}
