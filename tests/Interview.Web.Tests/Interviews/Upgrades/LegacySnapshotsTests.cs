using Interview.Data.Upgrades;
using Interview.Questions.Mocks;
using Interview.Questions.Tests;

namespace Interview.Web.Tests.Interviews.Upgrades;

/// <summary>Rounds of data format 3 get the text that they were played with, whatever has happened to it.</summary>
public sealed class LegacySnapshotsTests : IDisposable
{
    private const string Slug = "url-shortener";

    private readonly ContentFolder _shipped = new();

    public void Dispose() => _shipped.Dispose();

    [Fact]
    public void A_mock_that_a_release_has_rewritten_gets_the_same_snapshot_as_one_that_it_has_removed()
    {
        var removed = new LegacySnapshots(_shipped.Load(), _shipped.Path).Find(Slug);

        _shipped.Write(MockSource.MockPath(Slug), Samples.Mock).Write(MockSource.ScriptPath(Slug), "points: []");

        Assert.Contains("Asks about custom aliases.", removed, StringComparison.Ordinal);
        Assert.Equal(removed, new LegacySnapshots(_shipped.Load(), _shipped.Path).Find(Slug));
    }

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

        var mocks = TestContent.Bank.Mocks.Select(mock => bank.Scripts.FindMock(mock.Slug, legacy.Find(mock.Slug)));

        Assert.Equal(38, mocks.Count(mock => mock is not null && !bank.Scripts.GetScript(mock).Flags.IsEmpty));
    }
}
