using System.Text.RegularExpressions;
using Interview.Architecture.Tests;
using Interview.Playback.Runs;

namespace Interview.Playback.Tests;

public sealed class ContentLinkTests
{
    /// <summary>A content file takes omitted settings from the library, and a page from its story's defaults.</summary>
    [Fact]
    public void Every_link_in_the_content_opens_the_settings_that_were_checked()
    {
        // A situation's controls complete its link, and its pictures don't lead to a page.
        var situations = Path.Combine(ShippedContent.Folder, "situations");
        var content = string.Join('\n', Directory
            .EnumerateFiles(ShippedContent.Folder, "*", SearchOption.AllDirectories)
            .Where(path => Path.GetExtension(path) is ".md" or ".yaml")
            .Where(path => !path.StartsWith(situations, StringComparison.Ordinal))
            .Select(File.ReadAllText));

        Repository.AssertNone(
            from story in ShippedContent.Bank.Stories
            from setting in UrlQuery.Parse(story.Defaults)
            from link in Regex.Matches(content, $@"\b{story.Slug}\?\w\S+", RegexOptions.None, TimeSpan.FromMinutes(1))
            where !link.Value.Contains($"{setting.Key}=", StringComparison.Ordinal)
            select $"{link.Value} omits {setting.Key}.");
    }
}
