using System.Text.RegularExpressions;

namespace Interview.Architecture.Tests;

/// <summary>Keeps one way for each job of a page's scripts. See "Scripts" in <c>src/docs/pages.md</c>.</summary>
public sealed class ScriptConventionTests
{
    private static IEnumerable<string> Scripts => Repository.Files("wwwroot", "*.js")
        .Where(file => !Repository.Relative(file).StartsWith("wwwroot/vendor/", StringComparison.Ordinal));

    private static IEnumerable<string> Markup => Repository.Files("src/Interview.Web", "*.razor");

    private static IEnumerable<string> WebSource => Markup.Concat(Repository.Files("src/Interview.Web", "*.cs"));

    [Fact]
    public void Markup_names_a_script_only_in_data_loads() => AssertNoMatch(
        Markup,
        @"<with-script|data-script|data-[a-z-]*src=|(?<!data-loads=""[^<>]*)Assets\[""[^""]+\.js""\](?<!<script.*)");

    /// <summary>A draft's script is in the page's own list, so that it's there before anyone types.</summary>
    [Fact]
    public void Only_a_whole_document_has_script_tags() => AssertNoMatch(
        Markup, "<script", "Layout/App.razor", "Embedding/FramedDocument.razor", "Drafts/DraftAutosave.razor");

    [Fact]
    public void Only_the_loader_imports_a_URL_from_the_page() =>
        AssertNoMatch(Scripts, @"\bimport\((?![""`]\.)", "shared/app.js", "embed/frame.js");

    /// <summary>A picture's timeline shows simulated time, and a painter can't import from other folders.</summary>
    [Fact]
    public void Only_the_clock_formats_minutes_and_seconds()
    {
        AssertNoMatch(Scripts, @"% 60\b", "shared/clock.js", "stage/requests-timeline.js");
        AssertNoMatch(WebSource, @"(Seconds|% 60):(00|D2)\}", "Controls/TimeText.cs");
    }

    [Fact]
    public void Every_timer_is_a_LiveClock() => AssertNoMatch(
        Markup.Concat(Scripts),
        @"<(count-down|time-left|[a-z]+-clock) |(?<!<LiveClock .*)role(=|: )""timer""",
        "Controls/LiveClock.razor");

    [Fact]
    public void No_script_asks_with_the_browser_s_dialog() =>
        AssertNoMatch(Scripts, @"((?<![.#\w])|window\.)(confirm|alert|prompt)\((?!\w+\) \{)");

    /// <summary>These ask from a MudBlazor menu, which removes its content when it closes.</summary>
    [Fact]
    public void Only_a_menu_asks_with_a_message_box() => AssertNoMatch(
        WebSource,
        "ShowMessageBox|<MudMessageBox",
        "Table/CandidateMenu.razor",
        "Sets/SetMenuItems.razor.cs",
        "Updating/SetActions.razor.cs");

    [Fact]
    public void No_stylesheet_gives_a_button_its_text() => AssertNoMatch(
        Repository.Files("wwwroot", "*.css").Concat(Repository.Files("src/Interview.Web", "*.css")),
        @"(button|\.primary|\.quiet)[^ ,{]*::(before|after)[^{]*\{[^}]*content: (attr\(|""\p{L})");

    [Fact]
    public void No_script_relabels_a_button_with_its_own_text() => AssertNoMatch(
        Scripts,
        @"(?i:button|toggle|main|next|target)\??\.((textContent|ariaLabel) = |replaceChildren\()(.*\? )?""\p{Lu}");

    private static void AssertNoMatch(IEnumerable<string> files, string pattern, params string[] exceptions)
    {
        var regex = new Regex(pattern, RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(10));
        Repository.AssertNone(
            from file in files
            let name = Repository.Relative(file)
            where !exceptions.Any(exception => name.EndsWith(exception, StringComparison.Ordinal))
            from line in File.ReadLines(file).Index()
            where regex.IsMatch(line.Item)
            select $"{name}:{line.Index + 1}: {line.Item.Trim()}");
    }
}
