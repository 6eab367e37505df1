using System.Collections.Immutable;

namespace Interview.Questions.Reading;

/// <summary>An overlay of content folders. If two have the same file, the later folder wins.</summary>
/// <param name="folders">The folders; the first is the bank itself.</param>
public sealed class ContentFolders(IEnumerable<string> folders)
{
    private readonly ImmutableArray<string> _folders = [.. folders.Select(Path.GetFullPath)];

    /// <summary>The folder of the bank itself.</summary>
    public string First => _folders[0];

    /// <summary>Lists files, skipping names that start with a dot, such as macOS's <c>._name.md</c>.</summary>
    public static IEnumerable<string> ListVisibleFiles(string folder, string pattern, SearchOption depth) =>
        Directory.EnumerateFiles(folder, pattern, depth).Where(file => !IsHidden(Path.GetRelativePath(folder, file)));

    /// <summary>The folders that have a file, in order.</summary>
    /// <param name="path">Its path within a content folder.</param>
    internal IEnumerable<string> FindFolders(string path) =>
        _folders.Where(folder => File.Exists(Path.Combine(folder, path)));

    /// <summary>Whether one of the folders has a file.</summary>
    internal bool Has(string path) => FindFolders(path).Any();

    /// <summary>Returns a file's full path in the last folder that has it, or else in the first folder.</summary>
    internal string GetPath(string path) => Path.Combine(GetFolder(path), path);

    /// <summary>Reads a file from the last folder that has it.</summary>
    internal BankFile Read(string path) => BankFile.Read(GetFolder(path), path);

    /// <summary>Lists a subfolder's files as relative paths without extensions, in ordinal order.</summary>
    internal List<string> ListNames(string below, string ending) =>
    [
        .. _folders.Select(folder => Path.Combine(folder, below)).Where(Directory.Exists)
            .SelectMany(root => ListNamesIn(root, ending))
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal),
    ];

    private static IEnumerable<string> ListNamesIn(string root, string extension) =>
        ListVisibleFiles(root, "*" + extension, SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(root, file).Replace('\\', '/'))
            .Select(relativePath => relativePath[..^extension.Length]);

    private static bool IsHidden(string relativePath) =>
        relativePath.Split(Path.DirectorySeparatorChar).Any(name => name.StartsWith('.'));

    private string GetFolder(string path) => _folders.Length == 1 ? First : FindFolders(path).LastOrDefault(First);
}
