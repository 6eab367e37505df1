using System.Runtime.CompilerServices;

namespace Interview.Architecture.Tests;

/// <summary>The compatibility lists of released features: text files next to a test, one entry per line.</summary>
/// <remarks>
/// Adding is free. At a release, a run of the tests with the variable WRITE_PROMISES set to 1 adds what is new to the
/// lists; it never removes an entry.
/// </remarks>
internal static class Promised
{
    private const string Variable = "WRITE_PROMISES";

    /// <summary>The entries of a list beside the calling test.</summary>
    public static string[] Entries(string list, [CallerFilePath] string test = "") =>
        File.ReadAllLines(Path.Combine(Path.GetDirectoryName(test)!, list));

    /// <summary>Fails with instructions if any listed entry no longer works.</summary>
    /// <param name="list">The name of the file beside the calling test.</param>
    /// <param name="offered">What the program offers today, written as in the list.</param>
    /// <param name="works">Whether an entry of the list works.</param>
    /// <param name="test">The file of the calling test.</param>
    public static void StillWorks(
        string list, IEnumerable<string> offered, Predicate<string> works, [CallerFilePath] string test = "")
    {
        var entries = Entries(list, test);
        if (Environment.GetEnvironmentVariable(Variable) == "1")
        {
            entries = [.. entries.Union(offered, StringComparer.Ordinal).Order(StringComparer.Ordinal)];
            File.WriteAllLines(Path.Combine(Path.GetDirectoryName(test)!, list), entries);
        }

        var gone = entries.Where(entry => !works(entry)).ToArray();
        Assert.NotEmpty(entries);
        Assert.True(
            gone.Length == 0,
            $"{list} promises this, and it no longer works:\n  {string.Join("\n  ", gone)}\n"
            + "Break it only where users gain, with the upgrade step in the changelog: see src/docs/releases.md.\n"
            + $"A release adds what is new to the list: run the tests with {Variable}=1.");
    }

    /// <summary>Asserts that the program still offers every listed entry.</summary>
    public static void IsStillOffered(
        string list, IEnumerable<string> offered, [CallerFilePath] string test = "")
    {
        var names = offered.ToHashSet(StringComparer.Ordinal);
        StillWorks(list, names, names.Contains, test);
    }
}
