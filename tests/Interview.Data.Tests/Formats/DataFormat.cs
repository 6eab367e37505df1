using System.Runtime.CompilerServices;
using Interview.Questions;
using Interview.Simulation.Tests;

namespace Interview.Data.Tests.Formats;

/// <summary>
/// A database that a released app wrote. In this folder, <c>1.sqlite</c> is the file, <c>1.txt</c> has its rows as
/// text, and <c>1.json</c> has what the app showed to its users.
/// </summary>
/// <param name="Name">The number of the format.</param>
public sealed record DataFormat(string Name)
{
    private static readonly string Folder = FolderOf();

    /// <summary>The names of all formats.</summary>
    public static TheoryData<string> Names =>
    [
        .. Directory.EnumerateFiles(Folder, "*.sqlite").Select(file => Path.GetFileNameWithoutExtension(file)!)
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>The oldest format, which goes through every upgrade, or all formats in a full sweep.</summary>
    public static TheoryData<string> Sample => [.. Sweep.Sample(Names.Select(row => row.Data))];

    public string File => Path.Combine(Folder, $"{Name}.sqlite");

    public Shown Shown => Shown.Read(Path.Combine(Folder, $"{Name}.json"));

    private string RowsFile => Path.Combine(Folder, $"{Name}.txt");

    /// <summary>An empty bank: every question that a test sees comes from the database.</summary>
    public static IQuestionSource NoQuestions()
    {
        var folder = Directory.CreateTempSubdirectory("interview-no-questions-");
        try
        {
            return QuestionBank.Load(folder.FullName);
        }
        finally
        {
            folder.Delete();
        }
    }

    /// <summary>Fails if a stored value is missing or has changed. A migration may add tables and columns.</summary>
    internal void Check(IReadOnlyList<string> rows)
    {
        if (Rewriting.IsAsked)
        {
            System.IO.File.WriteAllText(RowsFile, string.Join("\n\n", rows) + "\n");
        }

        var today = rows.Select(row => row.Split('\n')).ToList();
        var stored = System.IO.File.ReadAllText(RowsFile).TrimEnd('\n').Split("\n\n").Select(row => row.Split('\n'));
        var differences =
            from row in stored
            let closest = today.MaxBy(other => other.Intersect(row).Count())!
            where row.Except(closest).Any()
            select string.Join('\n', row.Select(line => closest.Contains(line) ? line : $"-{line}"))
                + string.Concat(closest.Except(row).Select(line => $"\n+{line}"));

        Assert.True(!differences.Any(), string.Join("\n\n", differences));
    }

    private static string FolderOf([CallerFilePath] string thisFile = "") => Path.GetDirectoryName(thisFile)!;
}
