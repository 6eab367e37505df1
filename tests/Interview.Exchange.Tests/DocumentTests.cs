namespace Interview.Exchange.Tests;

public sealed class DocumentTests
{
    [Fact]
    public void The_page_about_exchange_says_which_format_holds_which_kind()
    {
        var rows = File.ReadLines(Path.Combine(Repository.Root, "content", "docs", "exchange.md"))
            .Where(line => line.StartsWith('|'))
            .Select(line => line.Trim('|').Split('|', StringSplitOptions.TrimEntries))
            .SkipWhile(row => row[0] != "kind")
            .ToList();
        var formats = ExchangeFormats.Names.Select(ExchangeFormats.Find).ToList();

        Assert.Equal(rows[0].Skip(1), formats.Select(format => format.Title));
        foreach (var row in rows.Skip(2).TakeWhile(row => row[0] != "drills"))
        {
            var holds = formats.Select(format =>
                format.Capabilities.IsLossless || format.Capabilities.HasKind(row[0].Trim('`')));
            Assert.Equal(row.Skip(1).Select(cell => cell == "yes"), holds);
        }
    }
}
