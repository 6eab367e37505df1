using Interview.Questions.Checking;

namespace Interview.Questions.Tests.Claims;

public sealed class ClaimReadingTests : IDisposable
{
    private const string Good = """
        quorum:
          title: Quorums
          says: Every read sees the last write.
          scenario: quorum
          claimed: [n, w, r]
          varied: { down: [0, 1] }
          invariant: read-sees-write
          holds: { n: 3, w: 2, r: 2 }
          breaks: { n: 3, w: 1, r: 1 }
        """;

    private readonly ContentFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_claim_has_the_settings_that_are_stated_and_those_that_vary()
    {
        var bank = Load(Good);

        Assert.Empty(AnswerProof.Lint(bank));
        var claim = Assert.Single(bank.Claims);
        Assert.Equal(["n", "w", "r"], claim.Claimed.Select(setting => setting.Name));
        Assert.Equal(["0", "1"], Assert.Single(claim.Varied).Values);
    }

    [Fact]
    public void Without_values_a_search_tries_all()
    {
        var all = Good.Replace("down: [0, 1]", "down: , sloppy: ", StringComparison.Ordinal);

        var claim = Assert.Single(Load(all).Claims);

        Assert.Equal(["0 1 2 3 4 5 6 7", "off on"], claim.Varied.Select(setting => string.Join(' ', setting.Values)));
    }

    [Theory]
    [InlineData("scenario: quorum", "scenario: quorums", 4, "There is no scenario \"quorums\".")]
    [InlineData("[n, w, r]", "[n, w, r, x]", 5, "The scenario has no setting \"x\".")]
    [InlineData("down: [0, 1]", "down: [0, 8]", 6, "The scenario cannot be set up: down was 8")]
    [InlineData("down: [0, 1]", "down: 1", 6, "There is nothing to try for \"down\".")]
    [InlineData("down: [0, 1]", "n: [1, 2]", 6, "The key \"n\" is unknown.")]
    [InlineData("read-sees-write", "none", 7, "The scenario has no invariant \"none\".")]
    [InlineData("w: 2", "w: 9", 8, "The scenario cannot be set up: w was 9")]
    [InlineData("  breaks: { n: 3, w: 1, r: 1 }", "", 2, "The key \"breaks\" is missing.")]
    public void A_fault_of_a_claim_is_named_with_its_line(string good, string bad, int line, string problem)
    {
        var bank = Load(Good.Replace(good, bad, StringComparison.Ordinal));

        var fault = Assert.Single(bank.Faults);
        Assert.Equal(("claims.yaml", line), (fault.File, fault.Line));
        Assert.StartsWith(problem, fault.Problem, StringComparison.Ordinal);
        Assert.Empty(bank.Claims);
    }

    [Theory]
    [InlineData("w: 2", "w: 1", "quorum: quorum?w=1&r=2 breaks the example that holds.")]
    [InlineData("w: 1, r: 1", "w: 2, r: 2", "quorum: no run breaks the example that breaks.")]
    public void An_example_that_ends_otherwise_is_a_fault(string good, string bad, string problem)
    {
        var bank = Load(Good.Replace(good, bad, StringComparison.Ordinal));

        Assert.Empty(bank.Faults);
        Assert.Equal(
            problem.Replace("w=1&r=2", ScenarioLink.Read("quorum?w=1&r=2").Settings.Query, StringComparison.Ordinal),
            Assert.Single(AnswerProof.Lint(bank)).Problem);
    }

    private QuestionBank Load(string claims) => _folder.Write("claims.yaml", claims).Load();
}
