using Interview.Exchange;
using Interview.Exchange.Limits;

namespace Interview.Cli;

/// <summary>Reads a text file that a command names.</summary>
internal static class SavedFile
{
    /// <summary>Enough for any code or exercise, even in UTF-32, or for a table of about 14,000 questions.</summary>
    private const int MaxBytes = 1024 * 1024;

    /// <summary>Reads a file's text and normalizes its line endings to LF.</summary>
    /// <param name="limit">The message for a file that's too large.</param>
    /// <exception cref="FormatException">It can't be read; the message names the file and the cause.</exception>
    public static string Read(string path, string limit = "The limit for code is 20,480 characters.")
    {
        try
        {
            var text = SavedText.Read(ReadBytes(path, limit));
            return text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');
        }
        catch (UnreadableException e)
        {
            throw new FormatException($"{path}:{e.Line}: {e.Message}", e);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new FormatException($"{path}: {ExplainFailureToOpen(path)}", e);
        }
    }

    private static string ExplainFailureToOpen(string path)
    {
        if (Directory.Exists(path))
        {
            return "This is a folder. Specify a file.";
        }

        return File.Exists(path)
            ? "The file can't be opened. Check that you're allowed to read it."
            : "There is no such file.";
    }

    /// <summary>Reads a file's bytes without querying its length, because a pipe has none.</summary>
    private static byte[] ReadBytes(string path, string limit)
    {
        using var stream = File.OpenRead(path);
        var bytes = new byte[MaxBytes + 1];
        var length = stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        if (length > MaxBytes)
        {
            throw new FormatException($"{path}: The file is larger than 1 MB. {limit}");
        }

        return bytes[..length];
    }
}
