using System.Globalization;
using Interview.Architecture.Tests;
using Interview.Mocks.Designs;
using Interview.Questions;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Tests.Designs;

public sealed class ShippedDesignTests
{
    public static TheoryData<string> Slugs =>
        [.. Bank.Mocks.Where(mock => mock.Workload is { IsOfferedInRounds: true }).Select(mock => mock.Slug)];

    private static QuestionBank Bank => ShippedContent.Bank;

    [Theory]
    [MemberData(nameof(Slugs))]
    public void The_tempting_design_fails_and_the_worked_one_fits_as_a_user_draws_them(string slug)
    {
        var mock = Bank.Mocks.Single(mock => mock.Slug == slug);

        var worked = DrawingChecks.Run(Bank, mock, BoardWriter.WriteWorkedDesign(mock.Workload!));

        Assert.Empty(DrawingChecks.ListProblems(Bank, mock));
        Assert.Equal("We couldn't break it with load.", worked.Summary);
    }

    [Fact]
    public void A_tempting_drawing_that_fits_is_reported()
    {
        var mock = Bank.Mocks.Single(mock => mock.Slug == "ad-clicks");
        var tempting = mock.Workload!.Tempting! with { Drawing = ["Browser -> API -> Cassandra"] };

        mock = mock with { Workload = mock.Workload with { Tempting = tempting } };

        Assert.Single(DrawingChecks.ListProblems(Bank, mock));
    }

    [Theory]
    [InlineData("metrics-platform", "Agent > API > InfluxDB", null, 120)]
    [InlineData("notifications", "Client > API > Database; API > Queue > Worker > Database", "lanes", 12)]
    [InlineData("web-crawler", "Seeds > Frontier > Fetcher > S3; Fetcher > URL DB", "lanes", 12)]
    [InlineData("video-streaming", "Viewer > API > MySQL; API > S3 > CDN > Viewer", null, 1)]
    [InlineData("file-sync", "Laptop > API > MySQL; Laptop > S3; API > Notification service", "notify", 32)]
    public void A_challenge_starts_with_a_fault_and_a_drawing_with_sizes_solves_it(
        string slug, string chains, string? answer, int shards)
    {
        var board = new SampleBoard(slug, chains, answer);
        foreach (var box in board.Run().Drawn.BoxesAsRead.Where(box => box.Kind != BoxKind.Service))
        {
            board.Post($"shards.{box.Id}", $"{shards}").Post($"copies.{box.Id}", "3");
        }

        Assert.NotNull(board.Run(BoardWriter.Starter).Drawn.Model.FirstFault);
        Assert.Null(DesignText.FindChallengeHint(board.Run().Drawn.Model));
    }

    [Fact]
    public void Capacities_agree_with_the_numbers_to_know()
    {
        var lines = File.ReadAllLines(Path.Combine(ShippedContent.Folder, "lookups", "numbers-to-know.md"));

        Assert.NotEmpty(Bank.Capacities);
        foreach (var (kind, unit, range) in Bank.Capacities)
        {
            var cells = lines
                .Single(line => line.StartsWith($"| {DesignText.GetName(kind)} |", StringComparison.OrdinalIgnoreCase))
                .Split('|');
            var expected = unit is LoadUnit.Bytes or LoadUnit.Bandwidth
                ? LoadText.FormatRange(unit, range)
                : string.Create(CultureInfo.InvariantCulture, $"{range.Worst:N0} to {range.Best:N0}");
            var column = unit switch
            {
                LoadUnit.Read or LoadUnit.Bandwidth => 2,
                LoadUnit.Write or LoadUnit.Key => 3,
                _ => 4,
            };
            Assert.Contains(expected, cells[column], StringComparison.Ordinal);
        }
    }
}
