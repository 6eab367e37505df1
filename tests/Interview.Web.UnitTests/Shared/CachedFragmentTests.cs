using System.Globalization;
using Bunit;
using Interview.Playback.Formatting;
using Interview.Web.Shared.Forms;
using Interview.Web.Shared.Fragments;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.UnitTests.Shared;

public sealed class CachedFragmentTests : BunitContext
{
    private readonly object _content = new();
    private readonly CultureInfo _before = CultureInfo.CurrentUICulture;
    private int _rendered;

    public CachedFragmentTests()
    {
        Services.AddSingleton<FragmentCache>();
    }

    [Fact]
    public void A_fragment_is_rendered_once()
    {
        Assert.Equal("<b>0.5</b>", Show(_content));
        Assert.Equal("<b>0.5</b>", Show(_content));

        Assert.Equal(1, _rendered);
    }

    [Fact]
    public void Other_content_another_part_and_what_is_not_shared_are_rendered_anew()
    {
        Show(_content);
        Show(new object());
        Show(_content, part: "second");
        Show(_content, isShared: false);

        Assert.Equal(4, _rendered);
    }

    [Fact]
    public void Each_language_has_its_own_numbers()
    {
        Show(_content);
        CultureInfo.CurrentUICulture = new CultureInfo("de-DE");

        Assert.Equal("<b>0,5</b>", Show(_content));
    }

    [Fact]
    public void A_form_is_refused_because_it_would_name_one_user_to_everyone()
    {
        var error = Assert.Throws<InvalidOperationException>(Form);

        Assert.Contains("can't contain a form", error.Message, StringComparison.Ordinal);
    }

    protected override void Dispose(bool disposing)
    {
        CultureInfo.CurrentUICulture = _before;
        base.Dispose(disposing);
    }

    private string Show(object content, string part = "", bool isShared = true)
    {
        RenderFragment number = page =>
        {
            _rendered++;
            page.AddMarkupContent(0, $"<b>{Numbers.Format(0.5)}</b>");
        };
        return Render<CachedFragment>(parameters => parameters
            .Add(fragment => fragment.Of, content)
            .Add(fragment => fragment.Part, part)
            .Add(fragment => fragment.IsShared, isShared)
            .Add(fragment => fragment.ChildContent, number)).Markup;
    }

    private IRenderedComponent<CachedFragment> Form() => Render<CachedFragment>(parameters => parameters
        .Add(fragment => fragment.Of, _content)
        .Add(fragment => fragment.ChildContent, page =>
        {
            page.OpenElement(0, "form");
            page.OpenComponent<FormOwner>(1);
            page.CloseComponent();
            page.CloseElement();
        }));
}
