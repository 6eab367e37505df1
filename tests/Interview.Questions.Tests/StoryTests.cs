using System.Text.Json;
using Interview.Questions.Checking;
using Interview.Questions.Stories;

namespace Interview.Questions.Tests;

public sealed class StoryTests : IDisposable
{
    private const string Path = "scenarios/quorum.md";

    private const string Keys = """
        promise: Reads see saved writes
        invariant: read-sees-write
        question: Can the read miss the write?
        choices: ["No, it was saved", "Yes"]
        answer: Yes
        stage: Writer | Reader / (S1 (leader) | S2 | S3)
        words: { w: Replicas that confirm }
        """;

    private const string Text = """
        A value is kept on three replicas.

        ## What to look for

        The read that misses.
        """;

    private const string Story = """
        ## Write 1, read 1

        `quorum`

        1. **S1 stores the new value.** S2 and S3 still
           have the old one. `Writer -> S1, S2: new` `S1: new` `S2 down` `S3 (candidate)` `@writer is done`
        2. **The read misses the write.** Nothing failed.
           `S3 -x Reader: old` `cut S1 | S2, S3` `Reader: sees old!` `broken` `@end`

        ## Say

        "Wait for two."

        ## Don't say

        "One is enough."
        """;

    private const string Good = $"""
        ---
        summary: One replica confirms a write.
        lead: One replica confirms a write, and one answers the next read.
        topics: [replication/quorum]
        {Keys}
        ---

        {Text}

        # Story

        {Story}

        """;

    private const string TextAlone = $"""
        ---
        title: Can a quorum read miss a write?
        summary: One replica confirms a write.
        topics: [replication/quorum]
        ---

        {Text}

        """;

    private const string StoryAlone = $"""
        ---
        title: Can a quorum read miss a write?
        summary: One replica confirms a write, and one answers the next read.
        {Keys}
        ---

        {Story}

        """;

    private readonly ContentFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_moment_can_outline_nodes_point_at_one_and_say_its_time()
    {
        var text = Good.Replace(
            "`cut S1 | S2, S3`",
            "`outline read quorum: S1, S3` `Reader => S3: waits for` `at 12.5`",
            StringComparison.Ordinal);

        var moment = Assert.Single(Assert.Single(Load(text).Stories).Situations).Moments[1];

        var outline = Assert.IsType<NodesOutlined>(moment.Actions[1]);
        Assert.Equal(("read quorum", "S1 S3"), (outline.Name, string.Join(' ', outline.Members)));
        Assert.Equal(new NodePoints("Reader", "S3", "waits for", IsWrong: false), moment.Actions[2]);
        Assert.Equal(12.5, moment.At);
    }

    [Fact]
    public void A_files_terms_replace_the_scenarios_display_names_and_add_to_them()
    {
        _folder.Write("scenarios/lost-update.md", """
            ---
            summary: Two clients add to one balance.
            lead: Two clients add to one balance.
            topics: [replication/quorum]
            promise: No deposit is lost
            question: Can a deposit be lost?
            choices: ["No", "Yes"]
            answer: Yes
            stage: A | B / Database
            terms: { read counter -> v: reads the balance, interleavings lose: orders lose }
            ---
            A balance is in one row.

            # Story

            ## Two deposits

            `lost-update`

            ## Say

            "Add in one statement."

            ## Don't say

            "It's rare."
            """);

        var terms = Load(Good).Stories.Single(story => story.Slug == "lost-update").Terms;

        Assert.Equal("reads the balance", terms["read counter -> v"]);
        Assert.Equal("writes its copy plus 1", terms["write counter = v + 1"]);
        Assert.Equal("4 of 6 orders lose one.", new PhraseReplacer(terms).Replace("4 of 6 interleavings lose one."));
    }

    [Fact]
    public void A_story_has_its_stage_and_moments_with_what_is_seen()
    {
        var story = Assert.Single(Load(Good).Stories);

        var situation = Assert.Single(story.Situations);
        Assert.Equal([false, true], situation.Stage.Select(row => row.IsCircle));
        Assert.Equal(new StageNode("S1", "leader"), situation.Stage[1].Nodes[0]);
        var (first, last) = (situation.Moments[0], situation.Moments[1]);
        Assert.Equal("S1 stores the new value.", first.Happens);
        Assert.Equal("S2 and S3 still have the old one.", first.Why);
        Assert.Equal((4, (bool?)null), (first.Event, first.IsKept));
        var message = Assert.IsType<MessageTravels>(first.Actions[0]);
        Assert.Equal(["S1", "S2"], message.To);
        Assert.Equal(("new", false), (message.Text, message.IsLost));
        Assert.Equal(new NodeShows("S1", "new", IsWrong: false), first.Actions[1]);
        Assert.Equal(new NodeRuns("S2", IsUp: false), first.Actions[2]);
        Assert.Equal(new NodeBecomes("S3", "candidate"), first.Actions[3]);
        Assert.True(Assert.IsType<MessageTravels>(last.Actions[0]).IsLost);
        Assert.Equal(2, Assert.IsType<NetworkSplits>(last.Actions[1]).Groups.Length);
        Assert.Equal(new NodeShows("Reader", "sees old", IsWrong: true), last.Actions[2]);
        Assert.False(situation.IsKept);
        Assert.Equal("Replicas that confirm", story.Words["w"]);
    }

    [Fact]
    public void Two_files_with_numbers_of_events_read_like_one_file_with_names()
    {
        var one = Load(Good);
        var numbered = StoryAlone.Replace("@writer is done", "@4", StringComparison.Ordinal)
            .Replace("@end", "@9", StringComparison.Ordinal);

        var two = _folder.Write(Path, TextAlone).Write("stories/quorum.md", numbered).Load();

        Assert.Empty(Lint(one));
        Assert.Empty(Lint(two));
        Assert.Equal(Snapshot(two), Snapshot(one));
        Assert.Equal([4, 9], one.Stories[0].Situations[0].Moments.Select(moment => moment.Event));
    }

    [Fact]
    public void A_file_can_give_its_scenario_another_title_and_needs_no_lead()
    {
        var bank = Load(Good.Replace("lead: One", "title: Another", StringComparison.Ordinal));

        var story = Assert.Single(bank.Stories);
        Assert.StartsWith("Another replica", story.Title, StringComparison.Ordinal);
        Assert.Equal("One replica confirms a write.", story.Summary);
        Assert.Equal(story.Title, Assert.Single(bank.Scenarios).Title);
    }

    [Fact]
    public void Of_two_stories_of_a_scenario_that_of_its_own_file_is_used_and_the_other_is_a_fault()
    {
        _folder.Write("stories/quorum.md", StoryAlone.Replace("saved writes", "all", StringComparison.Ordinal));

        var bank = Load(Good);

        Assert.Equal("Reads see saved writes", Assert.Single(bank.Stories).Promise);
        Assert.Equal(
            "stories/quorum.md:1: scenarios/quorum.md has a story, too, so this one isn't used. "
            + "Move what you want to keep there, and delete this file.",
            Assert.Single(Lint(bank)).ToString());
    }

    [Fact]
    public void Without_the_keys_of_a_story_a_heading_Story_belongs_to_the_text()
    {
        var bank = Load($"{TextAlone}\n# Story\n\nIt began at Amazon.\n");

        Assert.Empty(Lint(bank));
        Assert.Empty(bank.Stories);
        Assert.Contains("It began at Amazon.", bank.Scenarios[0].Body[0].Plain, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "`@writer is done`", "`@writer rests`", 27,
        "no event is named `@writer rests`. Write one of `@writer sends to S1`, `@S1 hears from writer`, "
        + "`@S1 sends to writer`, `@writer hears from S1`, `@writer is done`, `@reader sends to S3`, "
        + "`@S3 hears from reader`, `@S3 sends to reader`, `@reader hears from S3`, `@end`.")]
    [InlineData(
        "`@end`", "`@99`", 29,
        "the run has no event 99, the last one is 9. Write one of `@writer is done`, `@reader sends to S3`, "
        + "`@S3 hears from reader`, `@S3 sends to reader`, `@reader hears from S3`, `@end`.")]
    [InlineData(
        "`@end`", "`@S1 hears from writer`", 29,
        "`@S1 hears from writer` happens before `@writer is done`. Let each moment end where the next begins.")]
    [InlineData("`@end`", "`@8` `@end`", 29, "`@8` and `@end` are different events. Keep one of them in this moment.")]
    public void A_moment_that_points_at_no_fitting_event_is_told_what_to_write(
        string good, string bad, int line, string said) => Assert.Equal(
            $"{Path}:{line}: Write 1, read 1: {said}",
            Assert.Single(Lint(Load(Good.Replace(good, bad, StringComparison.Ordinal)))).ToString());

    [Fact]
    public void A_name_that_several_events_have_is_a_fault_that_offers_a_name_for_each()
    {
        _folder.Write("scenarios/lost-update.md", Good
            .Replace("`quorum`", "`lost-update`", StringComparison.Ordinal)
            .Replace("@writer is done", "@A hears from store", StringComparison.Ordinal));

        var bank = _folder.Load();

        Assert.Contains(
            "scenarios/lost-update.md:27: Write 1, read 1: 2 events are named `@A hears from store`. "
            + "Write one of `@A finishes step 1`, `@A finishes step 2`.",
            Lint(bank).Select(fault => fault.ToString()));
        Assert.Null(bank.Stories[0].Situations[0].Moments[0].Event);
    }

    [Theory]
    [InlineData("`broken`", "`kept`", "\"read-sees-write\" is broken.")]
    [InlineData("invariant: read-sees-write\n", "", "nothing proves how it ends")]
    [InlineData("`quorum`", "`quorum` `fact: overlap=1`", "overlap is 0, not 1.")]
    public void A_story_that_its_run_contradicts_is_a_fault(string good, string bad, string problem)
    {
        var bank = Load(Good.Replace(good, bad, StringComparison.Ordinal));

        Assert.DoesNotContain(bank.Faults, fault => fault.File == Path);
        Assert.Contains(problem, Assert.Single(Lint(bank)).Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("`S1: new`", "`S9: new`", "\"S9\" is not on the stage.")]
    [InlineData("`S1: new`", "`S1`", "The stage cannot show `S1`.")]
    [InlineData("`S1: new`", "`S1: new` `asks`", "The stage cannot show `asks`.")]
    [InlineData("`broken` ", "", "the invariant must be decided exactly once.")]
    [InlineData("# Story", "# Tale", "The file has the keys of a story, but no story.")]
    [InlineData("`quorum`", "`ring`", "`ring` is another scenario.")]
    [InlineData("`quorum`", "`quorum?w=9`", "w was")]
    [InlineData("`quorum`", "Some text.", "lacks its settings or its moments.")]
    [InlineData("answer: Yes", "answer: Maybe", "\"Maybe\" isn't one of the choices.")]
    [InlineData("| S2 |", "| S1 |", "\"S1\" is on the stage twice.")]
    [InlineData("{ w:", "{ weather:", "\"weather\" under words isn't a setting.")]
    [InlineData("## Say", "## Said", "The section \"Say\" is missing.")]
    [InlineData("invariant: read-sees-write", "invariant: sun-shines", "The scenario has no invariant \"sun-shines\".")]
    public void A_fault_of_a_story_is_named(string good, string bad, string problem) =>
        Assert.Contains(
            Load(Good.Replace(good, bad, StringComparison.Ordinal)).Faults,
            fault => fault.File == Path && fault.Problem.Contains(problem, StringComparison.Ordinal));

    [Theory]
    [InlineData("is: holds", "is: holds", null)]
    [InlineData("w=2&r=2", "w=2", "The solution doesn't solve \"fresh\": It's stale.")]
    [InlineData("is: holds", "is: holds, for-every: n", "The solution doesn't solve")]
    [InlineData("is: holds", "is: breaks", "\"fresh\" is solved from the start.")]
    [InlineData("w=2&r=2", "w=9", "w was 9")]
    [InlineData("invariant: read-sees-write", "fact: weather", "The scenario has no fact \"weather\".")]
    [InlineData("[w, r]", "[w, x]", "The scenario has no setting \"x\".")]
    [InlineData("[w, r]", "[w=2, r]", null)]
    [InlineData("[w, r]", "[w=2, r=2]", "\"fresh\" is solved from the start.")]
    [InlineData("[w, r]", "[w=99, r]", "w was 99")]
    [InlineData("id: fresh", "id: Very fresh", "is invalid or already in use.")]
    [InlineData("r: Reads", "x: Reads", "\"x\" under controls isn't a setting.")]
    public void Lint_checks_controls_and_challenges(string good, string bad, string? problem)
    {
        var keys = """
            controls: { w: Writes, r: Reads }
            challenges:
              - id: fresh
                goal: Keep reads fresh.
                free: [w, r]
                require:
                  - { invariant: read-sees-write, is: holds, hint: It's stale. }
                solution: w=2&r=2
                lesson: The quorums overlap.
            """.Replace(good, bad, StringComparison.Ordinal);
        var bank = Load(Good.Replace("answer: Yes", $"answer: Yes\n{keys}", StringComparison.Ordinal));

        var problems = string.Join(' ', Lint(bank).Select(fault => fault.Problem));

        Assert.Equal(problem is null, problems.Length == 0);
        Assert.Contains(problem ?? "", problems, StringComparison.Ordinal);
    }

    /// <summary>Returns the lint errors, except those for other scenarios' missing files.</summary>
    private static IEnumerable<Fault> Lint(QuestionBank bank) =>
        AnswerProof.Lint(bank).Where(fault => !fault.Problem.EndsWith("has no text.", StringComparison.Ordinal));

    private static string Snapshot(QuestionBank bank) => JsonSerializer.Serialize(new
    {
        bank.Stories,
        bank.Scenarios,
        Text = bank.Scenarios.SelectMany(text => text.Setup.Concat(text.Body)).Cast<object>(),
        Actions = bank.Stories[0].Situations[0].Moments.SelectMany(moment => moment.Actions).Cast<object>(),
    });

    private QuestionBank Load(string file) => _folder.Write(Path, file).Load();
}
