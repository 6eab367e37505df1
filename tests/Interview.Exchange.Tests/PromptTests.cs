using System.Text;
using Interview.Questions;

namespace Interview.Exchange.Tests;

/// <summary>Checks which of a file's words end up in a prompt.</summary>
public sealed class PromptTests
{
    private static readonly QuestionBank Bank = QuestionBank.Load(Path.Combine(AppContext.BaseDirectory, "Tables"));

    [Theory]
    [InlineData("# Round one\n\n## Full disk\n\nA disk fills up. What now?\n\n## Cold cache\n\nDescribe a warm-up.")]
    [InlineData("# Full disk\nA disk fills up. What now?\n# Cold cache\nDescribe a warm-up.")]
    [InlineData("**Full disk**\nA disk fills up. What now?\n\n**Cold cache**\nDescribe a warm-up.")]
    [InlineData("## Q1: Full disk\nA disk fills up. What now?\nAnswer: Rotate\n## Q2: Cold cache\nDescribe a warm-up.")]
    public void A_heading_above_a_paragraph_is_its_title(string text)
    {
        var questions = ReadClean(text);

        Assert.Equal(["Full disk", "Cold cache"], questions.Select(question => question.Title));
        Assert.Equal(
            ["A disk fills up. What now?", "Describe a warm-up."], questions.Select(question => question.Prompt.Plain));
    }

    [Theory]
    [InlineData("## Question 1\n\nWhy lock?\n\n## Question 2\n\nWhy log?")]
    [InlineData("Question 1\nWhy lock?\n\nQuestion 2\nWhy log?")]
    [InlineData("**1. Why lock?**\nRaces.\n\n**2. Why log?\n\nAns\n\nCrashes.")]
    [InlineData("**1. Why lock?**\nRaces.\n\n2. Why log?**\n\nAns\n\nCrashes.")]
    [InlineData("## 1. Why lock?\nRaces.\n\n2. Why log?\nAnswer: Crashes.")]
    [InlineData("## 1. Why lock?\n1. When?\n2. Where?\n## 2. Why log?")]
    [InlineData("1. Why lock?\n\n2. Why log?\nA) Crashes\nB) Speed\nAnswer: A")]
    [InlineData("## 1. **Question**: Why lock?\n## 2. **Question**: Why log?")]
    public void Each_numbered_question_has_its_own_prompt(string text) =>
        Assert.Equal(["Why lock?", "Why log?"], ReadClean(text).Select(question => question.Prompt.Plain));

    [Fact]
    public void A_heading_that_asks_nothing_is_held_with_its_answer()
    {
        var file = Read("## Why lock?\nRaces.\n## Leases\nA lock that ends.\n## Why log?\nCrashes.").Files[1];

        Assert.Equal("A lock that ends.", Parse(file.Text).RightAnswer.Plain);
        Assert.Equal("This doesn't seem to ask anything", Assert.Single(file.Doubts).Reason);
    }

    [Theory]
    [InlineData("1. Mutex\n2. Lease\n\nThe correct answer is **2. Lease**.")]
    [InlineData("1) Mutex\n2) Lease\nAnswer: 2")]
    [InlineData("A. Mutex\nB. Lease\n\nThe answer is B.")]
    [InlineData("A. Mutex\nB. Lease\nCorrect: Lease")]
    public void A_key_below_the_options_makes_a_choice(string rest) => Assert.EndsWith(
        "---\n\nWhich ends?\n\n- [ ] Mutex\n- [x] Lease\n\n## Why\n",
        Reading.Question("markdown", $"## Question 1\nWhich ends?\n\n{rest}"),
        StringComparison.Ordinal);

    [Fact]
    public void A_number_that_fits_two_options_is_not_guessed() => Assert.Equal(
        "This key fits two options", Read("## How many?\n1. 2\n2. 3\nAnswer: 2").Files[0].Doubts[0].Reason);

    [Theory]
    [InlineData("Why lock?\nRaces.\n\nWhich ends?\nA. Mutex\nB. Lease\nANSWER: B")]
    [InlineData("Why lock?\nIt stops races.\nWhich of these ends?\nA. Mutex\nB. Lease\nANSWER: B")]
    public void Plain_paragraphs_of_different_shapes_are_held(string text) =>
        Assert.Equal([false, false], Read(text).Files.Select(file => file.Doubts.IsEmpty));

    [Fact]
    public void Lines_that_each_ask_below_a_heading_are_questions() =>
        Assert.Equal(3, ReadClean("## Basics\nWhy lock?\nWhy log?\nWhy shard?").Count);

    [Theory]
    [InlineData("- Why lock? (Expected: Races)")]
    [InlineData("- Why lock? [Answer: Races]")]
    [InlineData("- Why lock? A: Races")]
    [InlineData("## Locks\nWhy lock? The answer is Races")]
    [InlineData("## Question 1\nWhy lock?\n\nRaces")]
    [InlineData("Question,Topic\n\"Why lock?\nAns: Races\",Locks")]
    [InlineData("::Locks::Why lock? The answer is Races {}")]
    [InlineData("""
        <quiz><question type="essay"><questiontext><text>Why lock? Answer: Races</text></questiontext></question></quiz>
        """)]
    public void An_answer_in_a_prompt_is_held_back_and_can_be_moved(string text)
    {
        var corrected = Assert.Single(Read(text).Files).MoveAnswer();

        Assert.Contains("---\n\nWhy lock?\n\n## Model answer\n\nRaces\n", corrected, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Question,Answer\n\"Why lock?\n4. Why log?\",Crashes", "another question")]
    [InlineData("Question,Answer\nExplain locks. Q2: Explain logs.,Crashes", "another question")]
    [InlineData("Question,Answer\n\"Why lock?\nWhy log?\nWhy shard?\",Races", "another question")]
    [InlineData("Question,A,B,Answer\nWhich ends?,Mutex,Lease (correct),B", "its answer")]
    [InlineData("---\nkind: open\ntitle: Locks\n---\n\nWhy lock?\n\nAnswer: Races", "its answer")]
    [InlineData("Question,Answer\nWhich ends? A) Mutex B) Lease,B) Lease", "its options")]
    [InlineData("1. TCP is connectionless. F", "its answer")]
    [InlineData("Question,Topic\nA lease expires. (True),Locks", "its answer")]
    public void A_question_that_shows_too_much_is_held_back(string text, string reason) =>
        Assert.Contains(
            reason, Assert.Single(Read(text).Files).Doubts.FirstOrDefault()?.Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("Choose the correct answer: which lock ends?")]
    [InlineData("What is a lease? Give an example. When does it go wrong?")]
    [InlineData("Why does this fail?\n```\nExpected: 3\n```")]
    [InlineData("How many nodes do you need?\n\nAssume that two fail.")]
    [InlineData("Describe a lease.\n\na) Who renews it?\nb) When?")]
    public void An_ordinary_prompt_is_not_held_back(string prompt) => Assert.Single(ReadClean($"## Locks\n{prompt}"));

    [Theory]
    [InlineData("markdown")]
    [InlineData("csv")]
    [InlineData("gift")]
    [Trait("Category", "Slow")]
    public void No_question_of_the_bank_is_held_back(string format)
    {
        using var file = new MemoryStream();
        Exporting.Write(format, QuestionBank.Load(Path.Combine(Repository.Root, "content")).Questions, file);

        var files = Reading.Of(format, file.ToArray()).Files;

        var held = files.Where(file => !file.Doubts.IsEmpty)
            .Select(file => $"{file.Name}: {file.Doubts[0].Message}")
            .ToList();
        Assert.NotEmpty(files);
        Assert.True(held.Count == 0, string.Join('\n', held));
    }

    [Theory]
    [InlineData("Is it 24*60*60?", "Is it 24*60*60?")]
    [InlineData("Is 2**10 below 2**20?", "Is 2**10 below 2**20?")]
    [InlineData("Is 5KB*n*(m+1) above 2*n?", "Is 5KB*n*(m+1) above 2*n?")]
    [InlineData("Is it **7*24** or *3*?", "Is it <strong>7*24</strong> or <em>3</em>?")]
    [InlineData("Is it 2*f*+1?", "Is it 2<em>f</em>+1?")]
    public void A_product_keeps_its_asterisks_whether_typed_or_imported(string text, string html)
    {
        Assert.Equal(html, RichText.OfMarkdown(text)!.Html);
        Assert.Contains(html, ReadClean($"## {text}")[0].Prompt.Html, StringComparison.Ordinal);
    }

    [Fact]
    public void Text_without_a_question_is_listed_as_unused() =>
        Assert.Equal("Our notes.", Assert.Single(Reading.Of("markdown", "Our notes.").Unused).Source.Text);

    private static List<Question> ReadClean(string text)
    {
        var import = Read(text);
        Assert.Empty(import.Notes);
        Assert.All(import.Files, file => Assert.Empty(file.Doubts));
        return [.. import.Files.Select(file => Parse(file.Text))];
    }

    private static Question Parse(string source) =>
        Bank.Restore("own/a", QuestionSource.SetField(source, "id", "own/a"));

    private static Import Read(string text) =>
        new ImportReader("own", new ImportDefaults("none", 3)) { IsForPreview = true }
        .Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "");
}
