using System.Text.RegularExpressions;
using Interview.Exchange;
using Interview.Exchange.Limits;

namespace Interview.Web.Simulations.Playground;

/// <summary>Reads an uploaded text file.</summary>
internal static partial class UploadedTextReader
{
    /// <summary>Returns either the file's text or an error message.</summary>
    public static async Task<(string? Text, string? Problem)> Read(IFormFile file, CancellationToken cancel)
    {
        var bytes = new byte[file.Length];
        await using var stream = file.OpenReadStream();
        await stream.ReadExactlyAsync(bytes, cancel);
        try
        {
            return (SavedText.Read(bytes), null);
        }
        catch (UnreadableException e)
        {
            return (null, e.Message);
        }
    }

    /// <summary>Strips the byte order mark, Windows line endings, and terminal colors.</summary>
    public static string Normalize(string text) =>
        AnsiColorRegex().Replace(text.TrimStart('\uFEFF').ReplaceLineEndings("\n"), "");

    [GeneratedRegex(@"\e\[[0-9;]{0,20}m", RegexOptions.None, matchTimeoutMilliseconds: -1)]
    private static partial Regex AnsiColorRegex();
}
