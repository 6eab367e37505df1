using System.Text.Json;
using Interview.Web.Site.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Interview.Web.UnitTests.Site;

public sealed class JsonLinesTests
{
    [Fact]
    public void An_event_is_one_line_of_json_whatever_its_text()
    {
        using var output = new StringWriter();
        var failure = new InvalidOperationException("two\nlines");

        new JsonLinesFormatter().Write(
            new LogEntry<string>(
                LogLevel.Warning, "Interview", new(1, "Tested"), "a \"text\"", failure, (text, _) => text),
            scopeProvider: null,
            output);

        var line = JsonElement.Parse(Assert.Single(output.ToString().TrimEnd().Split('\n')));
        Assert.Equal("Warning", line.GetProperty("level").GetString());
        Assert.Equal("Tested", line.GetProperty("event").GetString());
        Assert.Equal("a \"text\"", line.GetProperty("message").GetString());
        Assert.Contains("two\nlines", line.GetProperty("exception").GetString(), StringComparison.Ordinal);
    }
}
