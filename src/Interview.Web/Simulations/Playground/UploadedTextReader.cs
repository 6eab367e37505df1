using System.Text.RegularExpressions;
using Interview.Exchange;
using Interview.Exchange.Limits;

namespace Interview.Web.Simulations.Playground;

/// <summary>Reads an uploaded file in the encodings that editors and shells use.</summary>
internal static partial class UploadedTextReader
{
    /// <summary>Returns the file's content, or null if it isn't text.</summary>
    public static async Task<string?> Read(IFormFile file, CancellationToken cancel)
    {
        var bytes = new byte[file.Length];
        await using var stream = file.OpenReadStream();
        await stream.ReadExactlyAsync(bytes, cancel);
        try
        {
            var text = SavedText.Read(bytes, guess: (_, _) => { });
            return text.Contains('\0') ? null : text;
        }
        catch (UnreadableException)
        {
            return null;
        }
    }

    /// <summary>Strips the byte order mark, Windows line endings, and terminal colors.</summary>
    public static string Normalize(string text) =>
        AnsiColorRegex().Replace(text.TrimStart('\uFEFF').ReplaceLineEndings("\n"), "");

    [GeneratedRegex(@"\e\[[0-9;]{0,20}m", RegexOptions.None, matchTimeoutMilliseconds: -1)]
    private static partial Regex AnsiColorRegex();
}
