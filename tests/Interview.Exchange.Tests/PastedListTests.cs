using System.Text;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Exchange.Tests;

public sealed class PastedListTests
{
    private static readonly QuestionBank Bank = QuestionBank.Load(Path.Combine(AppContext.BaseDirectory, "Tables"));

    [Fact]
    public void A_list_can_mix_kinds_and_ways_to_give_the_key()
    {
        var import = Read("""
            1) Which HTTP status means too many requests?
            a) 404
            b) 429 (correct)
            c) 503

            2) How many bits are in a byte?
            Answer: 8

            3) True or false: POST is idempotent. (false)

            4) Tell me about an outage you handled.
               - look for: ownership, clear timeline

            5) Which index suits range queries?
            A. Hash
            B. B-tree
            Ans: B
            """);

        Assert.Equal(
            [Items.ItemKind.SingleChoice, "numeric", "true-false", "open", Items.ItemKind.SingleChoice],
            import.Files.Select(file => Parse(file).Kind));
        Assert.Empty(import.Notes);
        Assert.Empty(import.Unused);
        Assert.All(import.Files, file => Assert.Empty(file.Doubts));
    }

    [Theory]
    [InlineData("a) 404\nb) 429 (correct)")]
    [InlineData("a) 404 (wrong)\nb) 429 [Correct answer]")]
    [InlineData("a) 404\nb) 429 **(correct)**")]
    [InlineData("a) 404\nb) **429 (correct)**")]
    [InlineData("a) 404\nb) 429 <- correct")]
    [InlineData("a) 404\n*b) 429")]
    [InlineData("A. 404\n*B. 429")]
    [InlineData("(a) 404\n*(b) 429")]
    [InlineData("- a) 404\n- *b) 429")]
    [InlineData("- 404\n- 429 (correct)")]
    [InlineData("   1) 404\n   2) 429 (correct)")]
    public void A_marked_option_is_the_key_and_loses_its_mark(string options) =>
        AssertImported($"1) Which?\n{options}", "- [ ] 404\n- [x] 429\n");

    [Fact]
    public void Starred_options_are_the_keys_of_a_text_file()
    {
        var import = Read("""
            1. Which store keeps our sessions?
            *a) Redis
            b) A cookie
            c) The CDN

            2. Which clock never runs backward?
            a) The wall clock
            *b) The monotonic clock
            """);

        Assert.Collection(
            import.Files,
            file => Assert.Contains("- [x] Redis\n- [ ] A cookie\n- [ ] The CDN", file.Text, StringComparison.Ordinal),
            file => Assert.Contains("- [ ] The wall clock\n- [x] The monotonic", file.Text, StringComparison.Ordinal));
        Assert.Empty(import.Notes);
        Assert.Empty(import.Unused);
    }

    [Theory]
    [InlineData("* a) 404\n* b) 429\nAnswer: b", "- [ ] 404\n- [x] 429")]
    [InlineData("*a) 2\n*b) 3\nc) 4", "- [x] 2\n- [x] 3\n- [ ] 4")]
    [InlineData("*a) 2\n*b) 3", "- [x] 2\n- [x] 3")]
    public void A_star_marks_each_right_option_unless_it_is_a_bullet(string options, string expected) =>
        AssertImported($"1) Which?\n{options}", expected);

    [Theory]
    [InlineData("a) SELECT 1\n*b) SELECT *", "SELECT *")]
    [InlineData("a) int*\n*b) char*", "char*")]
    public void A_starred_option_keeps_a_star_that_belongs_to_its_text(string options, string expected)
    {
        var question = (ChoiceQuestion)Parse(Assert.Single(Read($"1) Which?\n{options}").Files));

        Assert.Equal(expected, question.Options[1].Text.Plain);
    }

    [Fact]
    public void Options_that_are_all_in_italics_are_not_all_correct() =>
        AssertImported("1) Which?\n*a) 404*\n*b) 429*\nAnswer: b", "- [ ] 404\n- [x] 429\n");

    [Fact]
    public void An_answer_in_italics_keeps_no_stray_star()
    {
        var text = Assert.Single(Read("Q: Why do clients retry?\n*A: Replies get lost.*").Files).Text;

        Assert.DoesNotContain("*", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a) 404\nb) 429*")]
    [InlineData("a) *ptr\nb) &ptr")]
    [InlineData("* a) 404\nb) 429")]
    [InlineData("a) 404\n*b) 429*")]
    public void A_star_that_may_be_text_or_a_bullet_holds_its_question(string options) =>
        Assert.NotEmpty(Assert.Single(Read($"1) Which?\n{options}").Files).Doubts);

    [Theory]
    [InlineData("A. C++\nB. Go\nC. Java\nAnswer: C++", "- [x] C++\n- [ ] Go\n- [ ] Java")]
    [InlineData("- GET\n- OPTIONS\n- Solution\nAnswer: B", "- [ ] GET\n- [x] OPTIONS\n- [ ] Solution")]
    [InlineData("Is <details> a tag?\nAnswer: .5", "\\<details> a tag?\n\n## Model answer\n\n.5")]
    public void Text_that_looks_like_syntax_stays_text(string rest, string expected) =>
        AssertImported($"1) Which?\n{rest}", expected);

    [Theory]
    [InlineData("A. Kafka\nB. Redis\nC. MySQL\nAnswer: A\nB) Redis (incorrect)")]
    [InlineData("*A. Kafka\nB. Redis\nCorrect: B")]
    [InlineData("A. Knuth\nB. Lamport\nC. Edsger D. Dijkstra\nAnswer: C")]
    [InlineData("Name: Bob\nType: admin\nAnswer: It has no ID.")]
    public void A_line_with_two_readings_holds_its_question(string rest) =>
        Assert.NotEmpty(Assert.Single(Read($"1) Which?\n{rest}").Files).Doubts);

    [Fact]
    public void Several_options_can_be_marked() =>
        AssertImported("1) Which?\na) 2 (correct)\nb) 3 (correct)\nc) 4", "- [x] 2\n- [x] 3\n- [ ] 4");

    [Theory]
    [InlineData("1) Which?\na) 404\nb) 429 (correct)\nAns: A", "other options than the marks")]
    [InlineData("1) POST is safe. (false)\nAnswer: true", "label an answer")]
    public void Keys_that_disagree_hold_their_question(string text, string message) =>
        Assert.Contains(message, Assert.Single(Read(text).Files).Doubts[0].Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("True or false: POST is safe. (false)", "True or false: POST is safe.")]
    [InlineData("T/F: POST is safe. [F]", "T/F: POST is safe.")]
    [InlineData("True/False: POST is safe - False", "True/False: POST is safe")]
    [InlineData("POST is safe. (False)", "POST is safe.")]
    [InlineData("POST is safe.\nAnswer: false", "POST is safe.")]
    [InlineData("T/F: C lacks while (true)\nAnswer: False.", "T/F: C lacks while (true)")]
    public void A_statement_with_a_key_is_true_or_false(string text, string prompt) =>
        AssertImported($"1. Why lock?\nRaces.\n2) {text}", $"answer: false\n---\n\n{prompt}\n");

    [Theory]
    [InlineData("8", "answer: 8\n")]
    [InlineData("8.", "answer: 8\n")]
    [InlineData("**0.5**", "answer: 0.5\n")]
    [InlineData("86,400", "answer: 86400\n")]
    [InlineData("8\nExplanation: By convention.", "How many?\n\n## Why\n\nBy convention.")]
    public void A_number_alone_is_a_numeric_answer(string answer, string expected) =>
        AssertImported($"1) How many?\nAnswer: {answer}", expected);

    [Theory]
    [InlineData("Which?\nMutex\nLease\nAnswer: 2")]
    [InlineData("Which? (1) Mutex (2) Lease\nAnswer: 2")]
    [InlineData("Which mode?\nAnswer: 0644")]
    [InlineData("How many?\nAnswer: 1,5")]
    [InlineData("How many?\nAnswer: 8\nor 9 with parity")]
    [InlineData("How many?\nAnswer: 8\nRubric: Shows the work")]
    [InlineData("Explain while (true)")]
    public void A_doubtful_key_leaves_the_question_written(string text) =>
        Assert.Equal("open", Parse(Read($"1) {text}").Files[^1]).Kind);

    [Theory]
    [InlineData("Answer: Races.\n2) Your worst outage.", 2)]
    [InlineData("Races.\n\n2. Your worst outage.", 2)]
    [InlineData("Answer:\n1. Races.\n\n2. Order.", 1)]
    [InlineData("Answer: 1. Races.\n2. Order.", 1)]
    public void The_next_number_starts_a_question_unless_it_continues_an_answer(string rest, int count) =>
        Assert.Equal(count, Read($"1. Why lock?\n{rest}").Files.Length);

    private static void AssertImported(string text, string expected)
    {
        var import = Read(text);

        Assert.Contains(expected, Parse(import.Files[^1]).Source, StringComparison.Ordinal);
        Assert.Empty(import.Notes);
        Assert.Empty(import.Files[^1].Doubts);
        Assert.Empty(import.Unused);
    }

    private static Question Parse(ImportedFile file) =>
        Bank.Restore("own/a", QuestionSource.SetField(file.Text, "id", "own/a"));

    private static Import Read(string text) => new ImportReader("own", new ImportDefaults("none", 3))
        .Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "");
}
