using System.Text.RegularExpressions;
using Interview.Questions;
using Interview.Questions.Kinds.Code;

namespace Interview.Judge.Tests;

/// <summary>The exercises of this repository, and the Python that the tests keep in Markdown files.</summary>
internal static partial class Bank
{
    private static readonly string Root = FindRoot();

    private static readonly QuestionBank Content = QuestionBank.Open([Path.Combine(Root, "content")], manual: null);

    // Finding them by their text avoids parsing all the other questions.
    public static Dictionary<string, CodeQuestion> Exercises { get; } = new DirectoryInfo($"{Root}/content/questions")
        .EnumerateFiles("*.md", SearchOption.AllDirectories)
        .Where(file => File.ReadLines(file.FullName).Contains("kind: code"))
        .Select(file => $"{file.Directory!.Name}/{Path.GetFileNameWithoutExtension(file.Name)}")
        .Order(StringComparer.Ordinal)
        .Select(id => Content.Find(id) ?? throw new InvalidDataException($"The exercise {id} has an error."))
        .Concat(Content.ReservedQuestions)
        .OfType<CodeQuestion>().ToDictionary(exercise => exercise.Name, StringComparer.Ordinal);

    [GeneratedRegex(
        @"^## (?<title>[^\n]*)\n.*?^```python\n(?<code>.*?)^```",
        RegexOptions.Multiline | RegexOptions.Singleline,
        Timeout.Infinite)]
    private static partial Regex Section { get; }

    /// <summary>The headings and listings of a file of this project.</summary>
    public static List<(string Title, string Code)> Listings(string file) =>
    [
        .. Section.Matches(File.ReadAllText(Path.Combine(Root, "tests", "Interview.Judge.Tests", file)))
            .Select(section => (section.Groups["title"].Value, section.Groups["code"].Value)),
    ];

    public static IEnumerable<(string Title, string Code)> ListingsInFolder(string folder) =>
        Directory.GetFiles(Path.Combine(Root, "tests", "Interview.Judge.Tests", folder))
            .Order(StringComparer.Ordinal)
            .SelectMany(Listings);

    private static string FindRoot()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "Interview.sln")))
        {
            folder = Path.GetDirectoryName(folder)!;
        }

        return folder;
    }
}
