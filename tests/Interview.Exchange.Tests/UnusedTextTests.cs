using System.Text;

namespace Interview.Exchange.Tests;

public sealed class UnusedTextTests
{
    [Fact]
    public void Questions_in_another_style_are_held_with_their_lines()
    {
        var import = Read("""
            # Networks
            *Q: Why do connections time out?*
            *Q: What is a keepalive?*

            ## Routing
            1. Describe anycast
            """);

        Assert.Equal(3, import.Files.Length);
        Assert.Equal([6], ListHeldLines(import));
    }

    [Theory]
    [InlineData("# Quiz\n## One?\nYes\n<!-- Old -->\n[Top](#quiz)", "1: # Quiz|4: <!-- Old -->|5: [Top](#quiz)")]
    [InlineData("Question,A,B,Answer,Owner\nOne?,x,y,B) since it ends,Al", "2: Al")]
    [InlineData("Our quiz\nQuestion,A,B,Answer\nOne?,x,y,A\nTwo?,x,y,E", "1: Our quiz")]
    [InlineData("kind,text,right,explanation\nsingle-choice,One?\n,p,yes,Wrong row\n,q", "3: Wrong row")]
    [InlineData("One?\nA) x\nB) y\nANSWER: B\nSCORE: 5\n\nTwo?\nA) x", "5: SCORE: 5")]
    [InlineData("// Week two\nOne? {=x ~y}\n\nNo braces", "1: Week two|4: No braces")]
    [InlineData(
        """
        <quiz><question type="essay"><questiontext><text>Why?</text></questiontext>
        <hint><text>Think of clocks</text></hint></question>
        <question type="calculated"><questiontext><text>How many?</text></questiontext></question></quiz>
        """,
        "2: Think of clocks|3: How many?")]
    public void Every_reader_lists_what_it_leaves_out(string text, string unused) =>
        Assert.Equal(unused.Split('|'), List(Read(text)));

    [Fact]
    public void A_question_under_its_own_heading_keeps_its_subheadings()
    {
        var import = Read("""
            ## 1. Retries
            **Question:** When is a retry unsafe?
            ### Expected responses
            * **Senior**: When the first call may have taken effect.
            ## 2. Queues
            **Question:** Where does a failing message go?
            """);

        Assert.Empty(import.Unused);
        Assert.Matches("(?s)team-topic: Retries.*## Model answer.*may have taken effect", import.Files[0].Text);
    }

    [Theory]
    [InlineData("1. Why lock?\n2. Why retry?\n- Why shard?", 3)]
    [InlineData("Expected output:\n\n1. Error\n2. Null", 3, 4)]
    [InlineData("1. Why lock?\n2. Why retry?\n3. Why shard?\n4. Why log?\nQueues -\n1. Backlogs\n2. Why ack?", 7, 5)]
    [InlineData("===>Why lock?\nans=>Races.", 1)]
    [InlineData("## Question 1\nWhich order?\n\n**Correct Answer Order:** B, A\n\nExplanation: Size.", 4)]
    [InlineData("## Question 1\nSort these:\n- 7\n- 3\n\nAnswer: 3, 7", 6)]
    [InlineData("<details><summary>Which of these ends?</summary>\n\n1. Mutex\n2. Lease\n</details>", 3)]
    [InlineData("## Why lock?\nRaces.\n## Why log?\nCrashes.\n\nMore at https://example.org", 6)]
    public void A_line_that_may_have_another_role_holds_its_question(string text, params int[] lines) =>
        Assert.Equal(lines, ListHeldLines(Read(text)));

    [Fact]
    public void A_table_of_contents_is_not_a_list_of_questions() => Assert.Equal(
        [4, 6], Read(
            "- Why lock?\n- Why log?\n\n## Why lock?\nRaces.\n## Why log?\nCrashes.").Files.Select(file => file.Line));

    [Fact]
    public void A_title_is_no_question_among_headings_of_its_level()
    {
        var import = Read("# Storage\n# 9.What is a page?\nA block\n# What is a log?\nA file");

        Assert.Equal(["what-is-a-page", "what-is-a-log"], import.Files.Select(file => file.Name));
        Assert.Equal(["1: # Storage"], List(import));
    }

    [Fact]
    public void Follow_ups_do_not_outvote_the_headings_above_them()
    {
        var import = Read("#### Why shard?\n- How?\n- When?\n\n#### Why queue?\n- Where?\n- What if it fails?");

        Assert.Equal(["why-shard", "why-queue"], import.Files.Select(file => file.Name));
        Assert.Matches("(?s)## Follow-ups.*What if it fails", import.Files[1].Text);
    }

    [Fact]
    public void A_no_break_space_can_follow_a_bullet() =>
        Assert.Equal(2, Read("- Why lock?\n-\u00A0Why retry?").Files.Length);

    [Fact]
    public void A_program_that_imports_gets_a_note_for_each_loss()
    {
        var note = Assert.Single(Reading.Of("markdown", "Ask these first.\n\n## Why lock?").Notes);

        Assert.Equal(new Note(1, "\"Ask these first.\" wasn't imported. It isn't part of a question."), note);
    }

    private static IEnumerable<int> ListHeldLines(Import import) =>
        import.Files.SelectMany(file => file.Doubts).Select(doubt => doubt.Line);

    private static IEnumerable<string> List(Import import) =>
        import.Unused.Select(text => $"{text.Source.Line}: {text.Source.Text}");

    private static Import Read(string text) =>
        new ImportReader("locks", new ImportDefaults()).Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "");
}
