using System.Runtime.CompilerServices;

namespace Interview.Simulation.Tests;

/// <summary>Settings for regenerating the expected-output files.</summary>
internal static class Rewriting
{
    /// <summary>The environment variable that, when 1, overwrites expected output instead of comparing it.</summary>
    public const string Variable = "REWRITE_EXPECTED";

    public static bool IsAsked => Environment.GetEnvironmentVariable(Variable) == "1";

    /// <summary>The folder of this project in the source tree.</summary>
    public static string Folder { get; } = FolderOf();

    private static string FolderOf([CallerFilePath] string thisFile = "") => Path.GetDirectoryName(thisFile)!;
}
