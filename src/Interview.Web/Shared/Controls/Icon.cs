using System.Collections.Frozen;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Shared.Controls;

/// <summary>
/// Decorative SVG icons in the current text color. They're shared markup strings, so that interactive pages don't keep
/// a component for each icon.
/// </summary>
internal static class Icon
{
    private static readonly FrozenDictionary<string, MarkupString> All =
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["check"] = """<path d="M3 8.5 6.5 12 13 4.5"/>""",
            ["again"] = """<path d="M12.5 8A4.5 4.5 0 1 1 11 4.6M11.2 2v3h-3"/>""",
            ["cross"] = """<path d="m4 4 8 8m0-8-8 8"/>""",
            ["sliders"] = """<path d="M2 5h7m3 0h2M2 11h2m3 0h7M10.5 3v4M5.5 9v4"/>""",
            ["plus"] = """<path d="M3 8h10M8 3v10"/>""",
            ["part"] = """<path d="M3 8h10"/>""",
            ["flag"] = """<path d="M4 14V2.5h7.5L9.5 6l2 3.5H4"/>""",
            ["arrow"] = """<path d="M3 8h10M9 4l4 4-4 4"/>""",
            ["back"] = """<path d="M13 8H3m4-4L3 8l4 4"/>""",
            ["book"] = """
                <path d="M8 4C6.5 3 4.5 2.7 2 3v9.5c2.5-.3 4.5 0 6 1 1.5-1 3.5-1.3 6-1V3c-2.5-.3-4.5 0-6 1Zm0 0v9.5"/>
                """,
            ["dice"] = """<path d="M3 3h.1M13 3h.1M8 8h.1M3 13h.1M13 13h.1" stroke-width="4"/>""",
            ["warning"] = """<path d="M8 2 1.5 13.5h13L8 2Zm0 4.5v3.5m0 1.7v.3"/>""",
            ["bookmark"] = """<path d="M4.5 2.5h7v11L8 10.7l-3.5 2.8v-11Z"/>""",
            ["note"] = """<path d="m10.5 3 2.5 2.5L6 12.5l-3 .5.5-3 7-7Z"/>""",
            ["talk"] = """<path d="M2 3h12v8H7.5l-3 2.5V11H2Zm3 3h6M5 8.3h3.5"/>""",
            ["progress"] = """<path d="M3 13V8m5 5V3m5 10V9.5"/>""",
            ["list"] = """<path d="M3 4h10M3 8h10M3 12h6"/>""",
            ["bolt"] = """<path d="M9 2 3.5 9H8l-1 5 5.5-7H8Z"/>""",
            ["code"] = """<path d="M5.5 4.5 2 8l3.5 3.5m5-7L14 8l-3.5 3.5"/>""",
            ["quorum"] = """<circle cx="6" cy="8" r="4.2"/><circle cx="10" cy="8" r="4.2"/>""",
            ["play"] = """<path d="M5 3.5v9l7-4.5-7-4.5Z"/>""",
            ["pause"] = """<path d="M5.5 3.5v9m5-9v9"/>""",
            ["clock"] = """<circle cx="8" cy="8" r="5.8"/><path d="M8 4.6V8l2.3 1.6"/>""",
            ["people"] = """<circle cx="6" cy="5" r="2.4"/><path d="M2 13a4 4 0 0 1 8 0M11 3q3 2 0 4m1 3q2 1 2 3"/>""",
            ["left"] = """<path d="M10 3.5 5.5 8l4.5 4.5"/>""",
            ["right"] = """<path d="M6 3.5 10.5 8 6 12.5"/>""",
            ["more"] = """<path d="M3 8h.01M8 8h.01M13 8h.01" stroke-width="2.6"/>""",
            ["down"] = """<path d="m3.5 6 4.5 4.5L12.5 6"/>""",
            ["first"] = """<path d="M4 3.5v9m8-9L7.5 8l4.5 4.5"/>""",
            ["last"] = """<path d="M12 3.5v9m-8-9L8.5 8 4 12.5"/>""",
        }.ToFrozenDictionary(icon => icon.Key, icon => BuildSvg(icon.Value), StringComparer.Ordinal);

    /// <summary>Gets an icon by name.</summary>
    public static MarkupString Get(string name) => All[name];

    private static MarkupString BuildSvg(string shape) =>
        new($"""<svg class="icon" viewBox="0 0 16 16" aria-hidden="true" focusable="false">{shape}</svg>""");
}
