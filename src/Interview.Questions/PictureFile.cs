using System.Collections.Frozen;
using Interview.Questions.Rendering;

namespace Interview.Questions;

/// <summary>
/// Maps image URLs to files: <c>/pictures/replication/ring.png</c> is next to that subject's questions, and
/// <c>/images/ring.png</c> is in <c>wwwroot</c>.
/// </summary>
public static class PictureFile
{
    private const string QuestionPicturePrefix = "/pictures/";

    private static readonly FrozenDictionary<string, string> MediaTypes = FrozenDictionary.ToFrozenDictionary(
        [
            KeyValuePair.Create(".png", "image/png"),
            KeyValuePair.Create(".jpg", "image/jpeg"),
            KeyValuePair.Create(".jpeg", "image/jpeg"),
            KeyValuePair.Create(".gif", "image/gif"),
            KeyValuePair.Create(".webp", "image/webp"),
            KeyValuePair.Create(".svg", "image/svg+xml"),
        ],
        StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the URL of an image stored with a subject's questions.</summary>
    /// <param name="subject">The subject, such as <c>replication</c>.</param>
    /// <param name="name">The name of the file, such as <c>ring.png</c>.</param>
    public static string GetAddress(string subject, string name) => $"{QuestionPicturePrefix}{subject}/{name}";

    /// <summary>Returns the media type for a file's extension, or null if it isn't a supported image.</summary>
    /// <param name="name">The name of a file.</param>
    public static string? GetMediaType(string name) => MediaTypes.GetValueOrDefault(Path.GetExtension(name));

    /// <summary>Returns the file path for an image URL, or null if it isn't a bank image URL.</summary>
    /// <param name="content">The content folder, which is a sibling of <c>wwwroot</c>.</param>
    /// <param name="address">The URL as written in Markdown.</param>
    public static string? GetPath(string content, string address)
    {
        if (GetMediaType(address) is null || !Address.IsOwnImage(address))
        {
            return null;
        }

        if (IsBesideQuestions(address))
        {
            return Path.Combine(content, "questions", address[QuestionPicturePrefix.Length..]);
        }

        return Path.Combine(content, "..", "wwwroot", address[1..]);
    }

    /// <summary>Determines whether a URL refers to an image stored with the questions.</summary>
    internal static bool IsBesideQuestions(string address) =>
        address.StartsWith(QuestionPicturePrefix, StringComparison.Ordinal);
}
