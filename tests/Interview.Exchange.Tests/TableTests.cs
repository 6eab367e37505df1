using System.Text;
using System.Text.RegularExpressions;
using Interview.Exchange.Items;

namespace Interview.Exchange.Tests;

/// <summary>Aiken and CSV.</summary>
public sealed class TableTests
{
    [Fact]
    public void Aiken_has_a_question_its_options_and_a_letter()
    {
        var file = Reading.Question("aiken", "How many make a majority of 5?\nA) 2\nB. 3\nANSWER: B\n");

        Assert.Contains("- [ ] 2\n- [x] 3\n", file, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("What?\n  A) 1\n\tB) 2\n  ANSWER: B\n")]
    [InlineData("What?\nA) 1\nB) 2\nANSWER: B)\n")]
    [InlineData("What?\nA)1\nB)2\nANSWER:B. 2\n")]
    public void Aiken_does_not_mind_blanks_and_counts_the_first_letter_of_the_answer(string text) =>
        Assert.Contains("What?\n\n- [ ] 1\n- [x] 2\n", Reading.Question("aiken", text), StringComparison.Ordinal);

    [Theory]
    [InlineData("What?\nA) 1\nB) 2\nANSWER: C\n", 4)]
    [InlineData("What?\nA) 1\nand more\nANSWER: A\n", 4)]
    [InlineData("\nAnd this?\nA) 1\n", 3)]
    public void A_bad_question_of_Aiken_is_held_with_its_line(string text, int line) =>
        Assert.Contains(line, Assert.Single(Reading.Of("aiken", text).Files).Doubts.Select(doubt => doubt.Line));

    [Fact]
    public void A_table_may_have_semicolons_and_few_columns()
    {
        var file = Reading.Question("csv", "Kind;Text;Right;Feedback\nsingle-choice;What?;;\n;a;yes;\n;b;no;Not b.\n");

        Assert.Contains("What?\n\n- [x] a\n- [ ] b\n  > Not b.\n", file, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a\n1\n", 1)]
    [InlineData("kind,text\nriddle,What?\n", 2)]
    [InlineData("kind,text,right\nsingle-choice,What?,\n,a,maybe\n", 3)]
    [InlineData("kind,text,right\n,a,yes\n", 2)]
    [InlineData("kind,text\nopen,\"What?\n", 2)]
    public void A_bad_table_says_its_line(string text, int line) =>
        Assert.Equal(line, Reading.Of("csv", text).Problem?.Line);

    [Theory]
    [InlineData("=1+1")]
    [InlineData("+a1")]
    [InlineData("-1 ms")]
    [InlineData("-1+1")]
    [InlineData("@x")]
    [InlineData("'=1")]
    public void No_cell_is_a_formula_and_each_comes_back(string title)
    {
        var item = new Item { Kind = ItemKind.Open, Title = title, Prompt = "What?" };
        using var file = new MemoryStream();
        ExchangeFormats.Find("csv").Write([item], file);

        Assert.Contains($",'{title},", Encoding.UTF8.GetString(file.ToArray()), StringComparison.Ordinal);
        Assert.Equal(title, Assert.Single(RoundTrip.Of("csv", [item])).Title);
    }

    [Theory]
    [InlineData("-5")]
    [InlineData("-1.5")]
    [InlineData("+5")]
    [InlineData("-1,250")]
    [InlineData("-2.5e-3")]
    [InlineData("-40%")]
    public void A_plain_number_stays_a_number(string number)
    {
        var item = new Item { Kind = ItemKind.SingleChoice, Prompt = "What?", Parts = [new ItemPart(number)] };
        using var file = new MemoryStream();
        ExchangeFormats.Find("csv").Write([item], file);

        Assert.Matches($",\"?{Regex.Escape(number)}\"?,yes", Encoding.UTF8.GetString(file.ToArray()));
        Assert.Equal(number, Assert.Single(RoundTrip.Of("csv", [item])).Parts[0].Text);
    }
}
