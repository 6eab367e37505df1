using System.CommandLine;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Reading;

namespace Interview.Cli.Judging;

/// <summary>Finds an exercise by its name, its id, or the path of its file.</summary>
/// <param name="banks">The content folders to look in, in order.</param>
internal sealed class ExerciseLookup(IReadOnlyList<string> banks)
{
    public static Option<string?> CreateContentOption() =>
        new("--content") { Description = "The content folder with the exercise.", HelpName = "DIR" };

    /// <summary>Creates a lookup for the given content folder, or else the default and shipped folders.</summary>
    public static ExerciseLookup Create(string? content, Defaults defaults)
    {
        if (content is not null)
        {
            return new ExerciseLookup([content]);
        }

        string[] banks = defaults.Shipped is { } shipped ? [defaults.Content, shipped] : [defaults.Content];
        return new ExerciseLookup(banks);
    }

    /// <summary>Returns the first exercise that matches a name, ID, or file path.</summary>
    /// <exception cref="FormatException">No exercise was found; the message says why.</exception>
    public CodeQuestion Find(string exercise)
    {
        if (exercise.EndsWith(".py", StringComparison.OrdinalIgnoreCase))
        {
            throw new FormatException(
                $"{exercise}: Expected an exercise here, such as blocking-queue or a Markdown file, not Python code.");
        }

        var isPath = exercise.EndsWith(".md", StringComparison.OrdinalIgnoreCase);
        var paths = isPath ? [exercise] : FindFiles(exercise);
        if (paths.Count == 0)
        {
            throw new FormatException(DescribeMissing(exercise));
        }

        return paths.Select(Read).OfType<CodeQuestion>().FirstOrDefault()
            ?? throw new FormatException(
                $"{paths[0]}: This question isn't a coding exercise: its kind has to be code.");
    }

    private static IEnumerable<string> ListMarkdownFiles(string folder) => Directory.Exists(folder)
        ? ContentFolders.ListVisibleFiles(folder, "*.md", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
        : [];

    private string DescribeMissing(string exercise)
    {
        var names = ListNames();
        return names.Count > 0
            ? $"There is no exercise \"{exercise}\". Choose from: {string.Join(", ", names)}."
            : $"There is no exercise \"{exercise}\" in {banks[0]}. Specify the content folder with --content.";
    }

    private List<string> FindFiles(string exercise) =>
    [
        .. banks.SelectMany(bank => ListMarkdownFiles(Path.Combine(bank, "questions")))
            .Where(path => path.Replace('\\', '/').EndsWith($"/{exercise}.md", StringComparison.OrdinalIgnoreCase)),
    ];

    private List<string?> ListNames() =>
    [
        .. banks.SelectMany(bank => ListMarkdownFiles(Path.Combine(bank, "questions", "code")))
            .Select(Path.GetFileNameWithoutExtension)
            .Distinct(StringComparer.Ordinal),
    ];

    private CodeQuestion? Read(string path)
    {
        try
        {
            return ExerciseFiles.Read(path, SavedFile.Read(path));
        }
        catch (UnreadableQuestionException e)
        {
            throw new FormatException(e.Fault.ToString(), e);
        }
    }
}
