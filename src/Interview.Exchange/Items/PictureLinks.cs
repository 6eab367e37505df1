using System.Text.RegularExpressions;

namespace Interview.Exchange.Items;

/// <summary>The pictures that texts of the bank show, such as <c>![A ring](/images/ring.png)</c>.</summary>
internal static partial class PictureLinks
{
    /// <summary>Returns the image URLs in a text, in order.</summary>
    public static IEnumerable<string> FindAll(string text) =>
        AddressRegex().Matches(text).Select(address => address.Value);

    /// <summary>Rewrites the image URLs in a text.</summary>
    public static string Replace(string text, Func<string, string> write) =>
        AddressRegex().Replace(text, address => write(address.Value));

    /// <summary>Replaces excluded images with their alt text.</summary>
    /// <param name="text">The text as Markdown.</param>
    /// <param name="isIncluded">Determines whether the image at a URL is included.</param>
    public static string ReplaceWithAltText(
        string text, Predicate<string> isIncluded) => PictureRegex().Replace(text, picture =>
    {
        var words = picture.Groups["words"].Value;
        if (isIncluded(picture.Groups["address"].Value))
        {
            return picture.Value;
        }

        if (words.Length > 0)
        {
            return $"\\[image: {words}]";
        }

        return "\\[image]";
    });

    [GeneratedRegex(
        "/(pictures|images)/[A-Za-z0-9_./-]+", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex AddressRegex();

    [GeneratedRegex(
        @"!\[(?<words>(\\.|[^\]\\])*)\]\((?<address>/(pictures|images)/[^)\s]+)\)",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex PictureRegex();
}
