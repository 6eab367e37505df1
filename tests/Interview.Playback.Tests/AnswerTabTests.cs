using Interview.Architecture.Tests;
using Interview.Playback.Answers;
using Interview.Playback.Narrators;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Playback.Tests;

public sealed class AnswerTabTests
{
    private const string ReadQuorum = "replication/from-three-copies-to-five";

    private static QuestionBank Bank => ShippedContent.Bank;

    [Theory]
    [InlineData(ReadQuorum, "3 5 4", "3: Breaks, 5: Holds, 4: Holds")]
    [InlineData(ReadQuorum, "9 2.5", "9: , 2.5: , 4: Holds")]
    [InlineData("concurrency/fix-paused-holder", "0", "Try 1: Breaks, Solution: Holds")]
    [InlineData("concurrency/fix-paused-holder", "2", "Try 1: Holds")]
    public void Each_try_at_a_setting_runs_unless_it_is_out_of_range(string id, string tries, string expected) =>
        Assert.Equal(expected, Describe(Bank.Find(id)!, tries.Split(' ')));

    [Fact]
    public void A_drill_runs_the_submitted_settings()
    {
        var (scenario, settings) = ScenarioLink.Read("lease-and-fence?pause=6");
        var response = RunLink.Write(new RunId(scenario.Id, scenario.Version, settings.Query, Seed: 1, []));

        var tabs = ListTabs(Bank.Find("concurrency/break-lease-by-pause")!, response);

        Assert.Equal([false, true], tabs.Select(tab => tab.IsCorrect));
        Assert.DoesNotContain("href", tabs[0].Text!.Html, StringComparison.Ordinal);
        Assert.Contains("&pause=6&", tabs[0].WidgetKey, StringComparison.Ordinal);
    }

    [Theory, InlineData(1, "AND qty &gt; 0"), InlineData(2, "COMMIT")]
    public void A_wrong_fix_is_in_its_picture(int option, string code)
    {
        var question = Bank.Find("concurrency/oversell-one-update")!;

        var frame = CreateFrame(question, ListTabs(question)[option])!;

        Assert.Equal(DesignOutcome.Breaks, frame.Outcome);
        Assert.Contains($"<mark>{code}", frame.Race!.Board, StringComparison.Ordinal);
        Assert.EndsWith("−2.", frame.Sentence[0].Text, StringComparison.Ordinal); // 3 - 2 - 3
    }

    [Theory]
    [InlineData("answer-sets: [r=3, r=1, r=2]", "Try 1: , Try 2: Breaks, Solution: Holds")]
    [InlineData("tags: [link]", "")]
    [InlineData("run: { options: [{ tab: A, with: { r: 2 } }, { tab: B, with: { r: 3 } }, { tab: C }] }", "")]
    public void Nothing_is_shown_for_a_repeat_of_the_original_a_plain_link_or_a_refuted_key(string keys, string tabs)
    {
        var question = Bank.Restore("replication/sample", $"""
            ---
            id: replication/sample
            title: Sample
            kind: single-choice
            topic: replication/quorum
            level: 1
            scenario: quorum?n=3&w=1&r=1
            {keys}
            ---

            Which R always sees the write?

            - [x] Three
            - [ ] One
            - [ ] Two
            """);

        Assert.Equal(tabs, Describe(question, "1", "2"));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Every_shipped_run_has_a_widget() => Assert.All(
        Bank.Questions.Where(question => question is not { Run: null, Scenario: null }),
        question =>
        {
            Assert.Empty(ScenarioSlots.FindUnknown(question));
            Assert.All(
                ListTabs(question).Where(tab => tab.Run is not null),
                tab => Assert.NotNull(CreateFrame(question, tab)));
        });

    private static IReadOnlyList<AnswerTab> ListTabs(Question question, params string[] tries) =>
        AnswerTab.ListAll(question, [.. tries]);

    private static WidgetFrame? CreateFrame(Question question, AnswerTab tab) =>
        tab.Run is null ? null : new AnswerWidgetFactory(Bank, question, tab, isFinal: true).Create()?.Frame;

    private static string Describe(Question question, params string[] tries) => string.Join(
        ", ", ListTabs(question, tries).Select(tab => $"{tab.Label}: {CreateFrame(question, tab)?.Outcome}"));
}
