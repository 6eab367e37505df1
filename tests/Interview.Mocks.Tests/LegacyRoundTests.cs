using Interview.Architecture.Tests;
using Interview.Mocks.Conversation;
using Interview.Mocks.Verdicts;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Tests;

namespace Interview.Mocks.Tests;

/// <summary>Rounds of data format 3 keep their marks, whatever has happened to their mock.</summary>
/// <remarks>That release played and graded the rounds in <c>format-3-rounds.txt</c>. The file never changes.</remarks>
public sealed class LegacyRoundTests : IDisposable
{
    private const string Slug = "url-shortener";

    private readonly ContentFolder _shipped = new();

    public void Dispose() => _shipped.Dispose();

    [Fact]
    public void With_the_current_content() =>
        AssertSameResults(PlayedRound.Bank, ShippedContent.Folder);

    [Fact]
    public void After_a_release_has_rewritten_the_mock_and_its_script()
    {
        _shipped.Write(MockSource.MockPath(Slug), Samples.Mock).Write(MockSource.ScriptPath(Slug), "points: []");

        AssertSameResults(_shipped.Load(), _shipped.Path);
    }

    [Fact]
    public void After_a_release_has_removed_the_mock() => AssertSameResults(_shipped.Load(), _shipped.Path);

    [Fact]
    public void An_operators_own_version_of_a_mock_is_used_as_it_is()
    {
        using var own = new ContentFolder().Write(MockSource.MockPath(Slug), Samples.Mock);

        var snapshot = new LegacySnapshots(own.Load(), _shipped.Path).Find(Slug)!;

        Assert.Equal(Samples.Mock, MockSource.Deserialize(snapshot).Mock);
    }

    [Fact]
    public void Every_outline_can_be_read()
    {
        var bank = _shipped.Load();
        var legacy = new LegacySnapshots(bank, _shipped.Path);

        var mocks = PlayedRound.Bank.Mocks.Select(mock => bank.Scripts.FindMock(mock.Slug, legacy.Find(mock.Slug)));

        Assert.Equal(38, mocks.Count(mock => mock is not null && !bank.Scripts.GetScript(mock).Flags.IsEmpty));
    }

    private static void AssertSameResults(QuestionBank bank, string shippedFolder)
    {
        var lines = PlayedRound.ReadLines("format-3-rounds.txt");
        Assert.Equal(3, lines.Length);
        foreach (var stored in lines.Select(StoredRound.Parse))
        {
            var session = new PlayedRound(Slug, stored.Level).Session with
            {
                Events = [.. stored.Events],
                Snapshot = new LegacySnapshots(bank, shippedFolder).Find(Slug),
            };
            var round = Round.Of(bank, session, stored.Papers)!;

            var verdict = RoundVerdict.Load(round, new ReviewLog(session.Events));

            Assert.True(verdict.IsReviewed);
            Assert.Equal(stored.Marks, verdict.Review.Points.ToDictionary(
                point => round.Mock.Stages[point.Place.Stage].Rubric[point.Place.Number].Plain,
                point => point.Score,
                StringComparer.Ordinal));
        }
    }
}
