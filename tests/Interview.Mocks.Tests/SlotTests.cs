using Interview.Mocks.Runs;
using Interview.Playback.Narrators;
using Interview.Questions;
using Interview.Questions.Tests;

namespace Interview.Mocks.Tests;

public sealed class SlotTests
{
    [Theory]
    [InlineData("order", "an order", "orders")]
    [InlineData("user", "a user", "users")]
    [InlineData("batch", "a batch", "batches")]
    [InlineData("query", "a query", "queries")]
    [InlineData("API key", "an API key", "API keys")]
    [InlineData("person | people", "a person", "people")]
    public void A_slot_has_an_article_and_a_plural(string value, string withArticle, string plural)
    {
        var slot = new Slot("item", "ticket", value);

        Assert.Equal(withArticle, slot.WithArticle);
        Assert.Equal(plural, slot.Plural);
    }

    [Fact]
    public void Lint_accepts_filled_slots() => Assert.Empty(Lint("slots: { item: person | people }"));

    [Theory]
    [InlineData("slots: { item: timer, actor: poller }", "no slot \"actor\"")]
    [InlineData("words: { ticket: alias }", "\"words\" is unknown")]
    [InlineData("slots: {}", "\"item\" is missing")]
    [InlineData("slots: { item: '' }", "isn't a plain word")]
    [InlineData("slots: { item: 'a -> b' }", "isn't a plain word")]
    [InlineData("slots: { item: [timer] }", "isn't a plain word")]
    public void Lint_reports_an_unknown_missing_or_malformed_slot(string line, string problem) =>
        Assert.Contains(Lint(line), fault => fault.Problem.Contains(problem, StringComparison.Ordinal));

    private static Fault[] Lint(string line)
    {
        const string Heading = "### \"One replica confirms";
        const string Failover = "### \"The leader dies.\"\n\n`failover-loss?rate=10&lag=2` `fact: lost=20`\n\n"
            + "20 timers are gone.\n\nWait for a replica.\n\n";
        using var folder = new ContentFolder()
            .Write("mocks/lost-read.md", Samples.Mock.Replace(Heading, Failover + Heading, StringComparison.Ordinal))
            .Write("interviewer/answers/lost-read.yaml", $"curveballs:\n  - curveball: The leader dies.\n    {line}\n");
        var bank = folder.Load();
        Assert.Single(bank.Mocks);
        return [.. SlotChecks.FindFaults(bank), .. bank.Scripts.Faults];
    }
}
