using Interview.Architecture.Tests;
using Interview.Web.Library.Answering.Feedback;

namespace Interview.Web.UnitTests.Library.Answering;

public sealed class WhyTextTests
{
    [Theory]
    [InlineData("<p>One two. Three four. Five six.</p>", "<p>One two. Three four.</p>", "<p>Five six.</p>")]
    [InlineData("<p>One two three four five. Six.</p>", "<p>One two three four five.</p>", "<p>Six.</p>")]
    [InlineData("<p>One two.</p>\n<p>Three.</p>", "<p>One two.</p>", "<p>Three.</p>")]
    [InlineData("<p>Run <code>a. B c d</code> now. Then.</p>", "<p>Run <code>a. B c d</code> now.</p>", "<p>Then.</p>")]
    [InlineData("<p>One. (Two three. Four five.) Six.</p>", "<p>One.</p>", "<p>(Two three. Four five.) Six.</p>")]
    [InlineData("<p>Use one, e.g. Raft or Zab. Done.</p>", "<p>Use one, e.g. Raft or Zab.</p>", "<p>Done.</p>")]
    [InlineData("<p>Two ways:</p>\n<ul><li>A</li></ul>", "<p>Two ways:</p>\n<ul><li>A</li></ul>", "")]
    [InlineData("<ul><li>A. B c d e.</li></ul>", "<ul><li>A. B c d e.</li></ul>", "")]
    [InlineData("", "", "")]
    public void It_splits_between_sentences(string html, string start, string rest) =>
        Assert.Equal(new WhyText(start, rest), WhyText.Split(html, maxWords: 4));

    [Fact]
    public void No_explanation_in_the_bank_loses_a_word() => Assert.All(ShippedContent.Bank.Questions, question =>
    {
        var why = WhyText.Split(question.Explanation.Html, maxWords: 20);

        Assert.Equal(ListWords(question.Explanation.Html), ListWords(why.StartHtml + why.RestHtml));
    });

    private static string[] ListWords(string html) =>
        html.Split(["<p>", "</p>", " ", "\n"], StringSplitOptions.RemoveEmptyEntries);
}
