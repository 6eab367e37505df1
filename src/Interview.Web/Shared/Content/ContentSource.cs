using System.Collections.Immutable;
using Interview.Questions;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Shared.Content;

/// <summary>
/// The folders that the content comes from: <c>Content:Path</c>, and <c>Content:Extra</c> if it's set.
/// </summary>
internal class ContentSource(IConfiguration configuration)
{
    private const string ExtraPathKey = "Content:Extra";

    /// <summary>The content that ships with the app, regardless of which bank it serves.</summary>
    public static readonly string BundledPath = Path.Combine(AppContext.BaseDirectory, "content");

    /// <summary>The content folders. A file in a later folder overrides the same path in an earlier one.</summary>
    public ImmutableArray<string> Folders { get; } = ListFolders(configuration);

    /// <summary>Reads the question bank, with the app's manual. Its files are parsed on first use.</summary>
    /// <exception cref="SettingException">A folder isn't a content folder, so the site would be empty.</exception>
    /// <exception cref="DirectoryNotFoundException">A folder is missing.</exception>
    public virtual QuestionBank Read()
    {
        if (Directory.Exists(Folders[0]) && !Directory.Exists(Path.Combine(Folders[0], "questions")))
        {
            throw new SettingException($"Content:Path is \"{Folders[0]}\"; there is no folder \"questions\" in it.");
        }

        return QuestionBank.Open(Folders, manual: BundledPath);
    }

    /// <summary>Returns a content file's full path, or null if no folder contains it.</summary>
    /// <param name="pathIn">Returns the file's path in a given folder, or null.</param>
    public string? Find(Func<string, string?> pathIn) => Folders.Select(pathIn).LastOrDefault(File.Exists);

    /// <summary>A number that changes when a file is added, removed, renamed, or written.</summary>
    /// <remarks>
    /// The folders are listed, not watched: file events don't come from network shares, nor when a link is pointed to
    /// another folder, as Kubernetes does it. Hidden folders such as <c>.git</c> are skipped.
    /// </remarks>
    public long ComputeFingerprint() => Folders.Where(Directory.Exists)
        .SelectMany(folder => new DirectoryInfo(folder).EnumerateFiles(
            "*", new EnumerationOptions { RecurseSubdirectories = true }))
        .Sum(HashFile);

    private static ImmutableArray<string> ListFolders(IConfiguration configuration)
    {
        var folder = configuration.GetContentFolder();
        var extraPath = configuration[ExtraPathKey];
        if (string.IsNullOrWhiteSpace(extraPath))
        {
            return [folder];
        }

        return [folder, configuration.ResolvePath(extraPath)];
    }

    private static long HashFile(FileInfo file)
    {
        var target = file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true) as FileInfo;
        if (target is not { Exists: true })
        {
            return 0;
        }

        return HashCode.Combine(target.FullName, target.Length, target.LastWriteTimeUtc);
    }
}
