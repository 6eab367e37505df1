using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Browser;

/// <summary>Takes screenshots for manual review when <c>PICTURES=1</c>.</summary>
internal static class Pictures
{
    public static bool AreTaken => Environment.GetEnvironmentVariable("PICTURES") == "1";

    /// <summary>Saves the whole page in "pictures" beside the tests.</summary>
    public static async Task SavePicture(this IPage page, string name)
    {
        if (AreTaken)
        {
            var file = Path.Combine(AppContext.BaseDirectory, "pictures", $"{name}.png");
            await page.ScreenshotAsync(new() { Path = file, FullPage = true });
        }
    }
}
