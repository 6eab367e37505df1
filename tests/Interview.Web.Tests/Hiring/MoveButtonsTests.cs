using Bunit;
using Interview.Web.Hiring.Sets;

namespace Interview.Web.Tests.Hiring;

public sealed class MoveButtonsTests : BunitContext
{
    private readonly RowFocusState _focusState = new();

    [Fact]
    public void Focus_is_requested_once_when_the_row_renders_again_before_the_browser_replies()
    {
        var pendingFocus = JSInterop.SetupVoid("Blazor._internal.domWrapper.focus", _ => true);
        var first = RenderRow(0);
        var second = RenderRow(1);

        first.Find("[aria-label^='Move down']").Click();
        second.Render();
        second.Render();

        Assert.Single(pendingFocus.Invocations);
    }

    private IRenderedComponent<MoveButtons> RenderRow(int place) => Render<MoveButtons>(parameters => parameters
        .Add(row => row.What, "Question")
        .Add(row => row.Place, place)
        .Add(row => row.Count, 2)
        .Add(row => row.Followed, _focusState));
}
