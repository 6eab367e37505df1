using Interview.Exchange.Markup;

namespace Interview.Exchange.Tests;

/// <summary>HTML from other editors converts to the bank's format without changing its meaning.</summary>
public sealed class ForeignHtmlTests
{
    [Theory]
    [InlineData("2<sup>10</sup> slots", "2¹⁰ slots")]
    [InlineData("2<sup>k</sup> or 2<sup>n / 2</sup>", "2^k^ or 2^n/2^")]
    [InlineData("x<sub>i</sub><sup>k</sup>, <b>x</b><sub>j</sub>", "x~i~^k^, **x**~j~")]
    [InlineData("2<sup>k</sup>x or 2<sup>see below</sup>", "2^kx or 2^(see below)")]
    [InlineData("<code>2<sup>k</sup></code>", "`2^k`")]
    [InlineData("log<sub>2</sub>8", "log₂8")]
    [InlineData("the 1<sup>st</sup> term", "the 1st term")]
    public void A_power_and_an_index_stay_what_they_are(string html, string text) =>
        Assert.Equal(text, Markdown.FromHtml(html));

    [Theory]
    [InlineData("<pre>if ready:<br>    send()<br>stop()</pre>")]
    [InlineData("<code>if ready:<br>    send()<br>stop()</code>")]
    [InlineData("<pre><div>if ready:</div><div>    send()</div><div>stop()</div></pre>")]
    public void Code_keeps_its_lines(string html) =>
        Assert.Equal("```\nif ready:\n    send()\nstop()\n```", Markdown.FromHtml(html));

    [Theory]
    [InlineData("<p>prepare</p><p>commit</p>", "prepare; commit")]
    [InlineData("<ul><li>leader</li><li><b>replica</b></li></ul>", "leader; **replica**")]
    [InlineData("<p>First.</p><p>Then.</p>", "First. Then.")]
    [InlineData("one<br>two", "one two")]
    [InlineData("outer<table><tr><td>inner</td></tr></table>", "outer; inner")]
    public void The_parts_of_a_cell_stay_apart(string cell, string text) => Assert.Equal(
        $"| {text} |\n|---|\n| x |",
        Markdown.FromHtml($"<table><tr><td>{cell}</td></tr><tr><td>x</td></tr></table>"));

    [Fact]
    public void A_wide_cell_and_a_high_one_fill_all_their_columns_and_rows() => Assert.Equal(
        "| node | votes |  | term |\n|---|---|---|---|\n| n1 | yes | no | 4 |\n|  | no | yes | 5 |",
        Markdown.FromHtml("""
            <table><tr><th>node</th><th colspan="2">votes</th><th>term</th></tr>
            <tr><td rowspan="2">n1</td><td>yes</td><td>no</td><td>4</td></tr>
            <tr><td>no</td><td>yes</td><td>5</td></tr></table>
            """));

    [Fact]
    public void A_caption_is_a_line_before_its_table() => Assert.Equal(
        "Round trips\n\n| route |\n|---|\n| near |",
        Markdown.FromHtml(
            "<table><caption>Round trips</caption><tr><th>route</th></tr><tr><td>near</td></tr></table>"));

    [Theory]
    [InlineData("<b>Note:</b>call <code>sync()</code>", "**Note**:call `sync()`")]
    [InlineData("<b>(once)</b>call <i>it</i>", "(once)call *it*")]
    [InlineData("<b>one<br>two</b>", "**one**\\\n**two**")]
    [InlineData("<b>a</b><i>b</i>", "**a***b*")]
    [InlineData("<b>a</b><b>b</b> <i>c</i>", "**ab** *c*")]
    [InlineData("<b>a</b> <a href=\"https://example.org/a b\">[1]</a>", "**a** [\\[1\\]](https://example.org/a%20b)")]
    public void A_mark_that_does_not_hold_takes_no_other_along(string html, string text) =>
        Assert.Equal(text, Markdown.FromHtml(html));

    [Theory]
    [InlineData("<math><msup><mi>x</mi><mn>2</mn></msup></math>", "x²")]
    [InlineData("<math><mfrac><mi>a</mi><mrow><mi>b</mi><mo>+</mo><mi>c</mi></mrow></mfrac></math>", "a/(b+c)")]
    public void A_formula_keeps_its_powers_and_fractions(string html, string text) =>
        Assert.Equal(text, Markdown.FromHtml(html));

    [Theory]
    [InlineData("see <a href=\"@@PLUGINFILE@@/a.pdf\">this</a>", "A link to an attached file was skipped.")]
    [InlineData("see <a href=\"javascript:x()\">this</a>", "A link was skipped.")]
    [InlineData(@"\(\binom{n}{k}\)", "A formula stays in TeX, which isn't rendered here. Rewrite it as text.")]
    [InlineData("an <del>old</del> leader", "Strikethrough formatting was removed.")]
    [InlineData("a <video src=\"a.mp4\"></video> film", "A video, audio clip, or iframe was skipped.")]
    public void What_has_no_form_is_reported(string html, string note)
    {
        var lost = new List<string>();

        Markdown.FromHtml(html, lost.Add);

        Assert.Equal([note], lost);
    }

    [Theory]
    [InlineData(@"Of \(n\), \(\frac{n}{2}+1\)", "Of n, n/2+1")]
    [InlineData(@"Is $$\frac{a+b}{2n}x \le 2^{10}$$", "Is ((a+b)/(2n))x ≤ 2¹⁰")]
    [InlineData(@"\[O(n\log_2 n)\] or [$]\sqrt{n}[/$]", "O(n log₂ n) or √n")]
    [InlineData(@"<img src='a' data-equation-content='\lfloor n/2\rfloor'>", "⌊ n/2⌋")]
    [InlineData(@"<code>\(a\)</code> costs $5 or $6", @"`\(a\)` costs $5 or $6")]
    public void A_formula_in_TeX_becomes_text(string html, string text) =>
        Assert.Equal(text, Markdown.FromHtml(html, Assert.Fail));

    [Theory]
    [InlineData("if ready:<br>&nbsp; &nbsp; <b>send</b>()", "if ready:\\\n____**send**()")]
    [InlineData("<div>if ready:</div><div><b>&nbsp;&nbsp;send</b>()</div>", "if ready:\n\n__**send**()")]
    [InlineData("&nbsp;&nbsp;one&nbsp; two<br>\n   &nbsp;three", "one two\\\nthree")]
    public void Lines_stay_indented(string html, string text)
    {
        var read = Markdown.FromHtml(html, Assert.Fail);

        Assert.Equal(text, read.Replace('\u00A0', '_'));
        Assert.Equal(read, Markdown.Of(read));
    }

    [Fact]
    public void Plain_text_stays_indented() =>
        Assert.Equal("if ready:\\\n\u00A0\u00A0send()", Markdown.FromPlain("if ready:\n  send()"));

    [Fact]
    public void A_list_written_between_two_items_belongs_to_the_first() => Assert.Equal(
        "* one\n\n  * two\n* three",
        Markdown.FromHtml("<ul><li>one</li><ul><li>two</li></ul><li>three</li></ul>"));

    [Fact]
    public void What_a_comment_or_a_drawing_holds_is_never_open() => Assert.Equal(
        "What is a lease? \\[image]",
        Markdown.FromHtml(
            $"What is a lease?<!-- {Many("<w:Style/>")} --> <svg>{Many("<path/>")}</svg>{Many("<!--<div>-->")}"));

    [Theory]
    [InlineData("What does <img src=\"data:image/png;base64,AAAA\"> show?", "What does \\[image] show?")]
    [InlineData("See <object data=\"a.png\">three nodes</object>", "See \\[image: three nodes]")]
    [InlineData("See <img src=\"a.png\" alt=\"three nodes\">", "See \\[image: three nodes]")]
    public void A_picture_becomes_words_and_is_reported(string html, string text)
    {
        var lost = new List<string>();

        Assert.Equal(text, Markdown.FromHtml(html, lost.Add));
        Assert.Equal(["A picture was skipped."], lost);
    }

    [Theory]
    [InlineData("2^10 slots in 2^4 groups, ~5 ms", "2^10 slots in 2^4 groups, ~5 ms")]
    [InlineData("2^n^ slots, x~i~.", "2\\^n^ slots, x\\~i~.")]
    public void Letters_that_look_like_marks_stay_letters(string words, string text)
    {
        Assert.Equal(text, Markdown.FromPlain(words));
        Assert.Equal(words, Markdown.ToPlain(text));
    }

    [Fact]
    public void Plain_text_keeps_its_lines() =>
        Assert.Equal("wait()\\\nstop()\n\ndone", Markdown.FromPlain("wait()\nstop()\n\ndone"));

    private static string Many(string part) => string.Concat(Enumerable.Repeat(part, 300));
}
