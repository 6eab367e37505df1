using Bunit;
using Interview.Web.Library.Questions.Grid;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.UnitTests.Hiring;

public sealed class QuestionChangesTests : BunitContext
{
    [Theory]
    [InlineData("lock(a)\nlock(b)", "lock(b)\nlock(a)", "Added: lock(b)|lock(a)|Removed: lock(b)")]
    [InlineData("pay()", "pay()\npay()", "pay()|Added: pay()")]
    [InlineData("pay()", "  pay()", "Removed: pay()|Added:   pay()")]
    [InlineData("a\nb\nc\nd\ne", "b\nc\nd\ne", "Removed: a|b|c|…")]
    public void Moved_repeated_and_indented_lines_are_shown_in_context(string before, string after, string expected)
    {
        SetRendererInfo(new RendererInfo("Static", isInteractive: false));

        var changes = Render<QuestionChanges>(parameters => parameters
            .Add(component => component.Before, before)
            .Add(component => component.After, after));

        Assert.Equal(expected.Split('|'), changes.FindAll("li").Select(line => line.TextContent));
    }
}
