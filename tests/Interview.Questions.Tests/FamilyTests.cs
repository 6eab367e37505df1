using Interview.Questions.Checking;
using Interview.Questions.Kinds;

namespace Interview.Questions.Tests;

/// <summary>Tests question families, whose values are substituted before the file is parsed.</summary>
public sealed class FamilyTests
{
    private const string Majority = """
        ---
        id: replication/majority
        title: How many are a majority
        kind: single-choice
        topic: replication/quorum
        level: 2
        sources: [gifford-1979]
        vary: { n: [3, 5, 7, 9], down: 1..3 }
        where: down * 2 < n
        ---

        Of {n} replicas {down} are down. How many are a majority?

        - [x] {= floor(n / 2) + 1}
        - [ ] {= floor((n - down) / 2) + 1}
          > Misconception: a majority of the live ones. It has to be one of all {n}.

        ## Why

        More than half of {n} are {= floor(n / 2) + 1}.

        """;

    // With one replica down the wrong rule gives the right number: for n = 3 half of 2 is 1, plus 1 is 2; for n = 5 it
    // gives 3, for n = 7 it gives 4, for n = 9 it gives 5. With two or three down it gives too few.
    [Fact]
    public void Variants_are_all_combinations_in_which_the_misconception_shows()
    {
        var family = Load(Majority).Family!;

        var asked = family.Variants.Select(variant => variant.Prompt.Plain).ToList();

        Assert.Equal(
            [
                "Of 5 replicas 2 are down. How many are a majority?",
                "Of 7 replicas 2 are down. How many are a majority?",
                "Of 7 replicas 3 are down. How many are a majority?",
                "Of 9 replicas 2 are down. How many are a majority?",
                "Of 9 replicas 3 are down. How many are a majority?",
            ],
            asked);
    }

    [Fact]
    public void A_seed_draws_the_same_variant_again_and_seeds_together_draw_them_all()
    {
        var question = Load(Majority);

        var drawn = Enumerable.Range(0, 100).Select(seed => question.Draw((ulong)seed).Prompt.Plain).ToList();

        Assert.Equal(drawn, Enumerable.Range(0, 100).Select(seed => question.Draw((ulong)seed).Prompt.Plain));
        Assert.Equal(5, drawn.Distinct().Count());
    }

    [Fact]
    public void A_variant_has_its_own_right_answer_and_the_text_that_the_family_has()
    {
        var question = Load(Majority);

        Assert.All(question.Family!.Variants.Cast<ChoiceQuestion>(), variant =>
        {
            var replicas = int.Parse(variant.Prompt.Plain.Split(' ')[1], null);
            Assert.Equal($"{(replicas + 1) / 2}", variant.RightAnswer.Plain);
            Assert.Equal((question.Source, question.ContentHash), (variant.Source, variant.ContentHash));
        });
    }

    [Fact]
    public void A_frozen_family_draws_what_it_drew()
    {
        using var folder = Folder(Majority);
        var before = folder.Load().Find("replication/majority")!;
        folder.Write("questions/replication/majority.md", Majority.Replace("[3, 5, 7, 9]", "[11]"));

        var restored = folder.Load().Restore(before.Id, before.Source);

        Assert.Equal(before.Draw(7).Prompt.Plain, restored.Draw(7).Prompt.Plain);
    }

    // Every two sets of w and r replicas out of n share at least w + r - n.
    [Fact]
    public void An_answer_can_be_a_fact_of_the_scenario()
    {
        var text = Majority
            .Replace("vary: { n: [3, 5, 7, 9], down: 1..3 }", "vary: { n: [3, 4, 5], w: [3] }")
            .Replace("sources:", "scenario: \"quorum?n={n}&w={w}&r={= w}\"\nsources:")
            .Replace("where: down * 2 < n\n", "")
            .Replace("{down}", "{w}")
            .Replace("{= floor(n / 2) + 1}", "{overlap}")
            .Replace("{= floor((n - down) / 2) + 1}", "{= overlap + 1}");

        var right = Load(text).Family!.Variants.Select(variant => variant.RightAnswer.Plain);

        Assert.Equal(["3", "2", "1"], right);
    }

    [Theory]
    [InlineData("{n} replicas", "{m} replicas", 12, "{m} has no value: it is neither varied nor a fact")]
    [InlineData("{= floor(n / 2) + 1}", "{= floor(n / 2 + 1}", 14, "{= floor(n / 2 + 1} has no value: ")]
    [InlineData("{= floor(n / 2) + 1}", "{= n / 0}", 14, "{= n / 0} has no value: ")]
    [InlineData("{= floor(n / 2) + 1}", "{= half(n)}", 14, "{= half(n)} has no value: ")]
    [InlineData("{= floor(n / 2) + 1}", "{= n + / 2}", 14, "{= n + / 2} has no value: ")]
    [InlineData("{= floor(n / 2) + 1}", "{= round(n, 99)}", 14, "{= round(n, 99)} has no value: ")]
    [InlineData("{= floor(n / 2) + 1}", "{= 9 ** 9 ** 9}", 14, "{= 9 ** 9 ** 9} has no value: ")]
    [InlineData("{= floor(n / 2) + 1}", "{= pow(99999999, 99999999)}", 14, "{= pow(99999999, ")]
    [InlineData("down * 2 < n", "down * 2", 9, "The condition cannot be computed: it isn't a comparison.")]
    [InlineData("down * 2 < n", "down > n", 9, "No combination of the values meets the condition.")]
    [InlineData("1..3", "3..1", 8, "\"down\" has no values.")]
    [InlineData("1..3", "1..400", 8, "The values make 1600 combinations.")]
    [InlineData("kind: single-choice", "kind: none", 4, "The kind \"none\" is unknown.")]
    public void What_is_wrong_is_said_once_with_its_line(string good, string bad, int line, string problem)
    {
        using var folder = Folder(Majority.Replace(good, bad));

        var faults = folder.Load().Faults.DistinctBy(fault => fault.Problem).ToList();

        Assert.Equal(line, faults[0].Line);
        Assert.StartsWith(problem, faults[0].Problem, StringComparison.Ordinal);
    }

    // 2^50 has 16 digits, one more than a conversion from double to decimal preserves.
    [Theory]
    [InlineData("2 ** 50", "1,125,899,906,842,624")]
    [InlineData("pow(0.5, 2)", "0.25")]
    [InlineData("4 ** 0.5", "2")]
    [InlineData("round(0.999 ** 86400 * n, 3)", "0")]
    public void Powers_are_computed_at_once(string formula, string value)
    {
        var text = Majority.Replace("are {= floor(n / 2) + 1}.", $"are {{= {formula}}}.");

        Assert.EndsWith($" are {value}.", FirstVariant(text).Explanation.Plain, StringComparison.Ordinal);
    }

    [Fact]
    public void A_formula_may_be_wrapped_like_the_text_around_it()
    {
        var variant = (ChoiceQuestion)FirstVariant(Majority
            .Replace("are {= floor(n / 2) + 1}.", "are {= floor(n / 2) +\n1}.")
            .Replace("It has to be one of all {n}.", "It has to be one of all {= n *\n  > 1}."));

        Assert.EndsWith("More than half of 5 are 3.", variant.Explanation.Plain, StringComparison.Ordinal);
        Assert.EndsWith("one of all 5.", variant.Options[1].Feedback!.Plain, StringComparison.Ordinal);
    }

    [Fact]
    public void Large_numbers_have_commas_in_sentences_and_none_in_code()
    {
        var variant = FirstVariant(Majority
            .Replace("[3, 5, 7, 9]", "[3000, 5000]")
            .Replace("More than half", "`n={n}`: more than half"));

        Assert.StartsWith("Of 3,000 replicas ", variant.Prompt.Plain, StringComparison.Ordinal);
        Assert.Equal("1,501", variant.RightAnswer.Plain);
        Assert.StartsWith("n=3000: more than half of 3,000 are ", variant.Explanation.Plain, StringComparison.Ordinal);
    }

    [Fact]
    public void A_formula_that_nothing_computes_is_a_fault()
    {
        var faults = Samples.FaultsOf(
            Samples.SingleChoice, "replication/overlap", "What do both sets share?", "What are {= 1 + 1}?");

        var fault = Assert.Single(faults);
        Assert.Equal(
            (11, "A formula is not computed, and is shown as it is written."), (fault.Line, fault.Problem));
    }

    [Fact]
    public void A_family_with_few_variants_is_a_fault_of_lint()
    {
        using var folder = Folder(Majority);

        var fault = Assert.Single(AnswerProof.Lint(folder.Load()));

        Assert.Equal(8, fault.Line);
        Assert.Equal("Only 5 combinations of the values make a question; 8 are needed.", fault.Problem);
    }

    [Fact]
    public void A_claim_that_fails_in_one_variant_is_refuted()
    {
        const string Check = "check: { scenario: quorum, with: { n: \"{n}\", w: 2, r: 2 }, expect: { overlap: 1 } }";
        using var folder = Folder(Majority
            .Replace("where: down * 2 < n", "where: down * 2 < n\n" + Check)
            .Replace("[3, 5, 7, 9]", "[3, 4]")
            .Replace("{= floor((n - down) / 2) + 1}", "{n}"));

        var claims = AnswerProof.Prove(folder.Load());

        Assert.Equal(("1", "0"), (Assert.Single(claims).Expected, claims[0].Actual));
    }

    private static Question FirstVariant(string text) => Load(text).Family!.Variants.First();

    private static Question Load(string text)
    {
        using var folder = Folder(text);
        var bank = folder.Load();
        Assert.Empty(bank.Faults);
        return bank.Questions.Single();
    }

    private static ContentFolder Folder(string text) =>
        new ContentFolder().Write("questions/replication/majority.md", text);
}
