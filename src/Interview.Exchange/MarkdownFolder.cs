using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using Interview.Exchange.Limits;

namespace Interview.Exchange;

/// <summary>A zip file with a folder of Markdown files, such as one that is kept in a Git repository.</summary>
public static class MarkdownFolder
{
    /// <summary>The file that makes a folder a question set.</summary>
    public const string SetFileName = "set.md";

    /// <summary>The subfolder with a set's own questions.</summary>
    public const string QuestionsFolder = "questions/";

    private const string Ending = ".md";

    /// <summary>Writes texts as a zip file; the same texts make the same file.</summary>
    /// <param name="files">The texts by their paths, such as <c>questions/own/refund.md</c>.</param>
    /// <param name="output">Where to write.</param>
    public static void Write(IEnumerable<KeyValuePair<string, string>> files, Stream output)
    {
        using var archive = new ZipArchive(output, ZipArchiveMode.Create, leaveOpen: true);
        foreach (var (path, text) in files)
        {
            Archive.Add(archive, path, Encoding.UTF8.GetBytes(text));
        }
    }

    /// <summary>Reads the Markdown files from a folder at any depth in an untrusted zip file.</summary>
    /// <param name="input">The zip file.</param>
    /// <param name="first">The name of the file that identifies the root folder.</param>
    /// <returns>The file contents keyed by relative path, or no files and an error message.</returns>
    public static (ImmutableSortedDictionary<string, string> Files, string? Problem) Read(Stream input, string first)
    {
        var texts = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.OrdinalIgnoreCase);
        try
        {
            var entries = LimitedReader.ReadEntries(input)
                .Select(entry => (Path: entry.Name.Replace('\\', '/').TrimStart('/'), entry.Bytes))
                .Where(entry => IsMarkdown(entry.Path))
                .ToList();
            var root = FindRoot([.. entries.Select(entry => entry.Path)], first);
            var entriesInRoot = entries.Where(entry => entry.Path.StartsWith(root, StringComparison.OrdinalIgnoreCase));
            foreach (var (path, bytes) in entriesInRoot)
            {
                var relativePath = path[root.Length..];
                texts[relativePath] = ReadText(relativePath, bytes);
            }

            return (texts.ToImmutable(), null);
        }
        catch (UnreadableException e)
        {
            texts.Clear();
            return (texts.ToImmutable(), e.Message);
        }
    }

    /// <summary>Determines whether a path is Markdown, excluding hidden files that the OS adds.</summary>
    private static bool IsMarkdown(string path) =>
        path.EndsWith(Ending, StringComparison.OrdinalIgnoreCase)
        && !path.Split('/').Any(part => part.StartsWith('.'));

    /// <summary>Returns the root folder's path with a trailing slash, or empty for the archive root.</summary>
    private static string FindRoot(ImmutableArray<string> paths, string first)
    {
        var found = paths
            .Where(path => $"/{path}".EndsWith($"/{first}", StringComparison.OrdinalIgnoreCase))
            .ToList();
        return found switch
        {
            [var only] => only[..^first.Length],
            [] => throw new UnreadableException($"There is no file {first} in this zip file."),
            _ => throw new UnreadableException(
                $"There are {found.Count} files {first} in this zip file. Zip one folder only."),
        };
    }

    private static string ReadText(string path, byte[] bytes)
    {
        try
        {
            return LimitedReader.ReadText(bytes);
        }
        catch (UnreadableException e)
        {
            throw new UnreadableException($"{path}, line {Math.Max(1, e.Line)}: {e.Message}");
        }
    }
}
