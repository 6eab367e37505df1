namespace Interview.Questions.Tests.Rendering;

/// <summary>Tests superscripts and subscripts.</summary>
public sealed class ScriptTests
{
    [Theory]
    [InlineData("2^n^ slots", "2<sup>n</sup> slots", "2ⁿ slots")]
    [InlineData("O(n^k+1^)", "O(n<sup>k+1</sup>)", "O(n^(k+1))")]
    [InlineData("term~i~, H~2~O", "term<sub>i</sub>, H<sub>2</sub>O", "term_i, H₂O")]
    [InlineData("**x**^2^", "<strong>x</strong><sup>2</sup>", "x²")]
    public void Marked_letters_stand_above_or_below_the_line(string markdown, string html, string plain)
    {
        var text = MarkdownText.Render(markdown).Text;

        Assert.Equal($"<p>{html}</p>", text.Html);
        Assert.Equal(plain, text.Plain);
    }

    [Theory]
    [InlineData("2^10 slots in 2^4 groups")]
    [InlineData("x^2+y^2 = z^2")]
    [InlineData("a^b^c")]
    [InlineData("~5 ms or ~10 ms, ~5~")]
    [InlineData("~/.config and ~/.cache, one~two")]
    [InlineData("~~gone~~ and word~~gone~~")]
    [InlineData("a ^ b ^ c")]
    public void A_text_without_such_marks_reads_as_it_is_written(string text) =>
        Assert.Equal($"<p>{text}</p>", MarkdownText.Render(text).Text.Html);

    [Theory]
    [InlineData("2\\^n^ slots", "2^n^ slots")]
    [InlineData("`2^n^`", "<code>2^n^</code>")]
    public void An_escaped_mark_and_one_in_code_are_letters(string markdown, string html) =>
        Assert.Equal($"<p>{html}</p>", MarkdownText.Render(markdown).Text.Html);

    [Fact]
    public void The_text_alternative_of_a_picture_has_no_elements() => Assert.Contains(
        "alt=\"2ⁿ slots\"",
        MarkdownText.Render("![2^n^ slots](/images/a.png)").Text.Html,
        StringComparison.Ordinal);
}
