using Bunit;
using Interview.Web.Simulations.SpaceTime;

namespace Interview.Web.UnitTests.Simulations;

public sealed class TraceListTests : BunitContext
{
    [Fact]
    public void Every_event_is_said_with_who_it_concerns_and_what_changed()
    {
        var list = Render<TraceList>(it => it.Add(item => item.Trace, SmallTrace.Of()).Add(item => item.Current, 1));

        string[] said = [.. list.FindAll("li").Select(line => string.Join(
            ' ', line.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)))];
        Assert.Equal(
            [
                "P P asks Q.",
                "Q Q hears P. heard = P",
                "Q Q tells R.",
                "R R crashes.",
                "R The word of Q is lost.",
                "R R is back.",
                "Q Q answers P.",
                "P Broken: P has given up.",
            ],
            said);
        Assert.Contains("Q hears P.", list.Find("[aria-current=step]").TextContent, StringComparison.Ordinal);
    }
}
