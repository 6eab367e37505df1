using Interview.Architecture.Tests;
using Interview.Mocks.Designs;

namespace Interview.Mocks.Tests.Designs;

/// <summary>What a round's run says about drawings. The figures follow from the tasks and the capacities.</summary>
public sealed class DrawingRunTests
{
    private const string Lazy = "Client > Server > Database";
    private const string Counter = "Browser > Load balancer > API > Redis; API > Postgres";
    private const string OneQueue = "Client > API > Postgres; API > Kafka > Workers > Postgres";
    private const string Crawler =
        "Seed URLs > FIFO queue > Crawler workers > S3; Crawler workers > URL DB; Crawler workers > FIFO queue";

    private const string QueuedClicks =
        "Client > App server > Redis; App server > SQL database; App server > Queue > Worker > SQL database";

    [Theory]
    [InlineData("news-feed", "User > Load balancer > Feed service > Posts DB; Feed service > Follows DB")]
    [InlineData("url-shortener", Counter)]
    [InlineData("notifications", OneQueue)]
    public void The_question_is_not_answered_for_the_user(string mock, string chains)
    {
        var run = new SampleBoard(mock, chains).Run();

        Assert.Equal((true, DrawingOutcome.Unread), (run.NeedsAnswer, run.Outcome));
    }

    [Theory]
    [InlineData("url-shortener", Counter, "counter", "Postgres can't take the hottest key", "10,000 writes.*5,000")]
    [InlineData("web-crawler", Crawler, null, "“Fetch a page” waits 116 days", "116 days")]
    [InlineData("notifications", OneQueue, "fifo", "“Send a login code” waits 83 minutes", "10 seconds")]
    [InlineData("video-streaming", "Viewer > Load balancer > Video service > Postgres; Video service > S3", null,
        "Video service would have to send 8.3 Tbit/s", "90 MB.*8.3 Tbit/s")]
    [InlineData("ride-matching", "Driver > Location service > PostGIS; Rider > Matching service > PostGIS", null,
        "PostGIS is one server, and can't take the load.", "551%")]
    [InlineData("video-streaming", "Viewer > Server > MySQL", null, "Server would have to send", "8.3 Tbit/s")]
    [InlineData("video-streaming", "Viewer > API > S3; API > MySQL; Admin > CDN", null, "API would have to", "Tbit/s")]
    [InlineData("video-streaming", "Viewer > API > S3; Admin > API > MySQL; Admin > CDN", null, "API would", "Tbit/s")]
    public void A_fault_comes_with_its_own_arithmetic(
        string mock, string chains, string? answer, string summary, string detail)
    {
        var run = new SampleBoard(mock, chains, answer).Run();

        Assert.StartsWith(summary, run.Summary, StringComparison.Ordinal);
        Assert.Matches(detail, run.Detail);
        Assert.Equal(DrawingOutcome.Fails, run.Outcome);
    }

    [Theory]
    [InlineData("url-shortener", QueuedClicks, "event", "count", "App server > Queue > Worker > SQL database")]
    [InlineData("url-shortener", QueuedClicks, "counter", "redirect", "Client > App server > Redis > SQL database")]
    [InlineData("video-streaming",
        "Viewer > API > Metadata DB; API > Original storage > Transcoder > Transcoded storage > CDN > Viewer",
        null, "play", "Viewer > CDN > Transcoded storage")]
    [InlineData("video-streaming", "Viewer > CDN; Uploader > API > S3; API > MySQL", null, "play", "Viewer > CDN > S3")]
    [InlineData("web-crawler", "Seeds > Frontier (one FIFO queue per site) > Fetcher > S3", "lanes",
        "fetch", "Seeds > Frontier (one FIFO queue per site) > Fetcher > S3")]
    [InlineData("chat", "User > Chat server > Sharded MySQL", "conversation", "deliver", "Chat server")]
    [InlineData("chat", "User > API 1 > Cassandra; User > API 2", "conversation", "send", "User > API 1 > Cassandra")]
    [InlineData("notifications", OneQueue, "lanes", "code", "API > Kafka > Workers > Postgres")]
    [InlineData("notifications", "Client > API > DB; API > Bulk queue > Senders > DB; API > OTP queue > Senders",
        "fifo", "code", "API > OTP queue > Senders > DB")]
    [InlineData("ad-clicks", "User > API > Queue; Worker > Queue; Worker > MySQL; API > MySQL", null,
        "click", "User > API > Queue > Worker > MySQL")]
    public void A_design_that_machines_can_carry_fits(
        string mock, string chains, string? answer, string flow, string path)
    {
        var board = new SampleBoard(mock, chains, answer);

        Assert.Equal(DrawingOutcome.Fits, board.Run().Outcome);
        Assert.Equal(path, board.GetPath(flow));
    }

    [Theory]
    [InlineData("url-shortener", "Purple walrus > teapot", "event", "What are these boxes?")]
    [InlineData("url-shortener", "Client > API; MySQL", "event", "Where is a link saved?")]
    [InlineData("ad-clicks", "Client > Cassandra", null, "What handles the requests?")]
    [InlineData("web-crawler", Crawler, "lanes", "Are URLs fetched in the order they're found?")]
    [InlineData("metrics-platform", "Agent > API > Postgres; API > M3", null, "Where do samples end up?")]
    [InlineData("video-streaming", "User > API > S3; API > MySQL; CDN", null, "Where does the CDN come in?")]
    public void A_doubt_is_a_question_and_not_a_fault(string mock, string chains, string? answer, string question)
    {
        var run = new SampleBoard(mock, chains, answer).Run();

        Assert.Equal((DrawingOutcome.Unread, question), (run.Outcome, run.Headline));
    }

    [Theory]
    [InlineData("chat", Lazy, "conversation")]
    [InlineData("ad-clicks", Lazy, null)]
    [InlineData("metrics-platform", Lazy, null)]
    [InlineData("ride-matching", "Driver > Location service > Database; Rider > Matching service > Database", null)]
    public void A_plain_database_is_asked_about_and_fails_only_as_one_server(string mock, string chains, string? answer)
    {
        var board = new SampleBoard(mock, chains, answer);
        var database = board.Find("Database");
        Assert.Equal("Is “Database” one server, or sharded?", board.Run().Headline);

        Assert.Equal((DrawingOutcome.Fails, DrawingOutcome.Fits), (Run(isSingle: true), Run(isSingle: false)));

        DrawingOutcome Run(bool isSingle) => board
            .Post(DrawingFields.GetShardedField(database),
                DrawingFields.FormatKind(database with { IsSingleServer = isSingle }))
            .Run().Outcome;
    }

    [Theory]
    [InlineData("Postgres (not sharded)", "Fails")]
    [InlineData("Postgres, no sharding for now", "Fails")]
    [InlineData("Unsharded MySQL", "Fails")]
    [InlineData("Non-partitioned DB", "Fails")]
    [InlineData("DB (isn't sharded)", "Fails")]
    [InlineData("Postgres, no need to shard", "Fails")]
    [InlineData("DB (shard later)", "Fails")]
    [InlineData("Postgres (sharding not needed)", "Fails")]
    [InlineData("Postgres w/o sharding", "Fails")]
    [InlineData("Postgres (single primary, not currently sharded)", "Fails")]
    [InlineData("Postgres (sharded)", "Fits")]
    [InlineData("Postgres, one shard per city", "Fits")]
    [InlineData("Postgres (sharded, 1 shard = 1 city)", "Fits")]
    [InlineData("No-SQL shards", "Fits")]
    [InlineData("Single-node Cassandra", "Unread")]
    [InlineData("Postgres (sharded by city, no single shard is hot)", "Unread")]
    [InlineData("Postgres (sharded by city, not partitioned by time)", "Unread")]
    public void A_label_that_denies_sharding_means_one_server_and_one_that_says_both_is_asked_about(
        string label, string outcome) =>
        Assert.Equal(
            outcome, $"{new SampleBoard("ride-matching", $"Driver > Location service > {label}").Run().Outcome}");

    [Fact]
    public void A_fix_in_the_drawing_replaces_the_answer_about_a_plain_database()
    {
        var board = new SampleBoard("ride-matching", "Driver > Location service > Database");
        var database = board.Find("Database") with { IsSingleServer = true };
        board.Post(DrawingFields.GetShardedField(database), DrawingFields.FormatKind(database));

        board.Chains += "; Shard router > Database";

        Assert.Equal(DrawingOutcome.Fits, board.Run().Outcome);
    }

    [Theory]
    [InlineData("chat", "Phone polls every second > REST API > MongoDB", "conversation", "deliver")]
    [InlineData("metrics-platform", "Agents > API > MongoDB", null, "logs rules")]
    [InlineData("url-shortener", "Browser > API > Redis; API > Cassandra", "event", "count")]
    [InlineData("notifications", "Client > Server > Cassandra", "lanes", "send code")]
    [InlineData("ride-matching", "Rider app > Ride service > MySQL", null, "report nearby")]
    [InlineData("url-shortener", QueuedClicks, "event", "")]
    public void A_request_that_is_not_drawn_is_not_tested(string mock, string chains, string? answer, string flows)
    {
        var run = new SampleBoard(mock, chains, answer).Run();

        Assert.Equal("We couldn't break it with load.", run.Headline);
        Assert.Equal(
            flows, string.Join(' ', run.Flows.Where(flow => flow.IsUntested).Select(flow => flow.Path!.Flow.Id)));
    }

    [Fact]
    [Trait("Category", "Sampled")]
    public void Any_drawing_gets_a_sentence_and_a_picture()
    {
        string[] names =
            ["Client", "API 1", "API 2", "Worker", "Redis", "MySQL", "Replica", "Kafka", "S3", "CDN", "x", ""];
        var random = new Random(72);
        var mocks = ShippedContent.Bank.Mocks.Where(mock => mock.Workload is not null).ToArray();
        foreach (var mock in random.GetItems(mocks, Sweep.Count(400)))
        {
            var answer = mock.Workload!.Answers.MinBy(_ => random.Next())?.Id;
            var board = new SampleBoard(mock.Slug, $"{CreateChain()}; {CreateChain()}", answer);
            var box = board.Run().Drawn.BoxesAsRead.MinBy(_ => random.Next())!;
            board.Correct(box.Name, DrawingFields.ListKinds(box).MinBy(_ => random.Next())!.Kind);
            board.ChooseHome(mock.Workload.Workload.Flows.MinBy(_ => random.Next())!.Id, box.Name);

            var run = board.Run();
            var model = run.Drawn.Model;
            var frame = new DesignWidget(model.Workload, ShippedContent.Bank.Capacities, _ => model.Design)
                .CreateFrame("down=machine");

            Assert.EndsWith(".", run.Summary, StringComparison.Ordinal);
            Assert.DoesNotMatch("NaN|Infinity|∞", $"{run.Summary}{run.Detail}{frame.Formula[0].Text}{frame.Picture}");
            Assert.False(run.Outcome == DrawingOutcome.Fits && run.Model.AtPeak.Findings.Count > 0, board.Chains);
        }

        string CreateChain() => string.Join('>', random.GetItems(names, random.Next(1, 9)));
    }
}
