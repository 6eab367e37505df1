using System.Text;
using Interview.Exchange.Tables;

namespace Interview.Exchange.Tests.Tables;

public sealed class TableReaderTests
{
    [Theory]
    [InlineData("a,b\r\n\r\n,\r\n\"c, d\", e ,", "1:a/b 4:c, d/e")]
    [InlineData("a;b\n1,5;2,5", "1:a/b 2:1,5/2,5")]
    [InlineData("a, b, c\td\ne, f, g\th", "1:a, b, c/d 2:e, f, g/h")]
    [InlineData("a,b\n\"x;\r\n\ty;\",c\nd,e", "1:a/b 2:x;\n\ty;/c 4:d/e")]
    [InlineData("a,b\nc,\"x;\ny;\nz;\nw;\"", "1:a/b 2:c/x;\ny;\nz;\nw;")]
    [InlineData("Spring, Berlin\na;b\nc;d", "1:Spring, Berlin 2:a/b 3:c/d")]
    [InlineData("sep=;\na,b;c", "2:a,b/c")]
    [InlineData("| a | b |\n|---|:-:|\n| c | d |", "1:/a/b 3:/c/d")]
    [InlineData("Question\nWhy, then?\nHow?", "1:Question 2:Why, then? 3:How?")]
    [InlineData("\"a\" b\t5\" disk", "1:\"a\" b/5\" disk")]
    [InlineData("", "")]
    public void Rows_keep_their_cells_and_line_numbers(string text, string expected) => Assert.Equal(
        expected,
        string.Join(' ', TableReader.Parse(text).Rows.Select(row => $"{row.Number}:{string.Join('/', row.Cells)}")));

    [Fact]
    public void An_unclosed_quote_is_reported_with_its_line() =>
        Assert.Equal(2, Assert.Throws<UnreadableException>(() => TableReader.Parse("a,b\nc,\"d\ne,f")).Line);

    [Theory]
    [InlineData("a\n", 100_001, "100,000 rows")]
    [InlineData("a,", 501, "500 columns")]
    [InlineData("PK\u0003\u0004", 1, "damaged")]
    [InlineData("\u00D0\u00CF\u0011\u00E0", 1, "password")]
    public void A_refusal_names_its_cause(string part, int count, string cause)
    {
        var bytes = Encoding.Latin1.GetBytes(string.Concat(Enumerable.Repeat(part, count)));

        var error = Assert.Throws<UnreadableException>(() => TableReader.Read(bytes));

        Assert.Contains(cause, error.Message, StringComparison.Ordinal);
    }
}
