using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>Tests pages whose circuit is slow to connect.</summary>
[Collection(nameof(Filled))]
public sealed class ConnectingTests(Chromium chromium, FilledApp app) : TourTest(chromium, app)
{
    /// <summary>Finds controls that look enabled but need the circuit.</summary>
    private const string DeadControls = """
        () => {
          const marks = document.createTreeWalker(document.body, NodeFilter.SHOW_COMMENT);
          const parts = [];
          while (marks.nextNode()) {
            const { data } = marks.currentNode;
            if (/^Blazor:.*"type":"server"/.test(data)) {
              parts.push(new Range());
              parts.at(-1).setStartAfter(marks.currentNode);
            } else if (/^Blazor:.*prerenderId/.test(data)) {
              parts.at(-1).setEndBefore(marks.currentNode);
            }
          }

          const controls = "button, input, select, textarea, summary, [role=button], [role=combobox], [tabindex='0']";
          const works = (one) => one.matches("a[href], [data-copy], [readonly]")
            || one.matches("[role=region], [role=group], .scroll-box")
            || (one.form?.getAttribute("method") === "post" && one.matches("[type=submit]"));
          const waits = (one) => one.matches(":disabled, .mud-disabled, .mud-disabled *")
            || getComputedStyle(one).pointerEvents === "none";
          return parts.length === 0 ? ["no live part"] : [...document.querySelectorAll(controls)]
            .filter((one) => parts.some((part) => part.intersectsNode(one)) && one.checkVisibility())
            .filter((one) => !works(one) && !waits(one))
            .map((one) => one.cloneNode().outerHTML);
        }
        """;

    [Fact]
    public async Task Until_a_page_is_live_each_of_its_controls_works_or_is_disabled()
    {
        await SignIn(Visitor);
        var pages = await PagesWith("\"type\":\"server\"");
        await Page.RouteAsync("**/*.js", route => route.FulfillAsync(new() { ContentType = "text/javascript" }));
        var dead = new List<string>();

        foreach (var address in pages)
        {
            await Page.GotoAsync(address); // as it is before its scripts have come
            dead.AddRange((await Page.EvaluateAsync<string[]>(DeadControls)).Select(value => $"{address}: {value}"));
        }

        Assert.InRange(pages.Count, 6, int.MaxValue);
        Assert.True(dead.Count == 0, string.Join('\n', dead.Distinct(StringComparer.Ordinal)));
    }
}
