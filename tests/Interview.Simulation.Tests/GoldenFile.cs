namespace Interview.Simulation.Tests;

/// <summary>A test case in a text file: the input, a line of equals signs, and the expected output.</summary>
/// <remarks>
/// The files are in the Golden folder. The prefix before the first dash selects the test. Set REWRITE_EXPECTED=1 to
/// overwrite the expected output instead of comparing it.
/// </remarks>
internal static class GoldenFile
{
    private const string Line = "====\n";

    private static string Folder => Path.Combine(Rewriting.Folder, "Golden");

    /// <summary>The names of the files of a test, in order.</summary>
    public static TheoryData<string> Names(string kind) =>
    [
        .. Directory.EnumerateFiles(Folder, $"{kind}-*.txt").Select(file => Path.GetFileName(file)!)
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>Runs a file's input and compares the result with its expected output.</summary>
    public static void Check(string name, Func<string, string> run)
    {
        var file = Path.Combine(Folder, name);
        var parts = File.ReadAllText(file).Split(Line, 2);
        var output = run(parts[0]);
        if (Rewriting.IsAsked)
        {
            File.WriteAllText(file, parts[0] + Line + output);
        }
        else
        {
            var expected = parts.Length > 1 ? parts[1] : string.Empty;
            Assert.True(
                output == expected,
                $"{name}: {FirstDifference(expected, output)}\n{Rewriting.Variable}=1 writes the file anew.");
        }
    }

    /// <summary>The first line that differs, with its number below the line of equals signs.</summary>
    public static string FirstDifference(string expected, string output)
    {
        var (wanted, got) = (expected.Split('\n'), output.Split('\n'));
        var same = wanted.Zip(got).TakeWhile(pair => pair.First == pair.Second).Count();
        return $"line {same + 1} differs.\nexpected: {LineOf(wanted, same)}\nbut got:  {LineOf(got, same)}";
    }

    private static string LineOf(string[] lines, int index) => index < lines.Length ? lines[index] : "(the end)";
}
