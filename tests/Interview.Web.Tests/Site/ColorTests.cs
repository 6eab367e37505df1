using System.Text.RegularExpressions;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Site;

[Collection(nameof(SharedApp))]
public sealed partial class ColorTests(App app)
{
    [Fact]
    public async Task A_browser_without_light_dark_gets_each_light_color()
    {
        var styles = await app.CreateClient()
            .GetStringAsync(new Uri("/shared/app.css", UriKind.Relative), TestContext.Current.CancellationToken);

        var fallback = styles.Split("@supports not (color: light-dark(")[1].Split('}')[0];
        Assert.NotEmpty(Color().Matches(styles));
        Assert.All(Color().Matches(styles), color => Assert.Contains(
            $"{color.Groups["name"]}: {color.Groups["light"]};", fallback, StringComparison.Ordinal));
    }

    [GeneratedRegex(@"(?<name>--[\w-]+): light-dark\((?<light>#\w+),", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Color();
}
