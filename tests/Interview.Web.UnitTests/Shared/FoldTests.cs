using Bunit;
using Interview.Web.Shared.Controls;

namespace Interview.Web.UnitTests.Shared;

public sealed class FoldTests : BunitContext
{
    [Fact]
    public void A_page_without_a_circuit_has_what_is_folded_from_the_start() =>
        Assert.NotEmpty(Show(isLive: false).FindAll("p"));

    [Fact]
    public void A_live_page_has_it_once_it_is_unfolded_and_keeps_it()
    {
        var fold = Show(isLive: true);
        Assert.Empty(fold.FindAll("p"));

        Toggle(fold);
        Assert.Equal("One.", fold.Find("p").TextContent);

        Toggle(fold);
        Assert.NotEmpty(fold.FindAll("p"));
    }

    [Fact]
    public void What_is_unfolded_follows_the_page()
    {
        var fold = Show(isLive: true);
        Toggle(fold);

        fold.Render(it => it.AddChildContent("<p>Two.</p>"));

        Assert.Equal("Two.", fold.Find("p").TextContent);
    }

    private static void Toggle(IRenderedComponent<Expander> fold) =>
        fold.Find("details").TriggerEvent("ontoggle", EventArgs.Empty);

    private IRenderedComponent<Expander> Show(bool isLive)
    {
        SetRendererInfo(new(isLive ? "Server" : "Static", isLive));
        return Render<Expander>(it => it.Add(fold => fold.Title, "In words").AddChildContent("<p>One.</p>"));
    }
}
