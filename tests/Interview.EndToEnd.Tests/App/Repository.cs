using System.Runtime.CompilerServices;
using Interview.EndToEnd.Tests.Pages;
using Interview.Questions;

namespace Interview.EndToEnd.Tests.App;

/// <summary>The source tree that the tests were built from.</summary>
internal static class Repository
{
    private static readonly string Root = FindRoot();

    private static readonly Lazy<QuestionBank> LoadedBank = new(() => QuestionBank.Load(Path.Combine(Root, "content")));

    /// <summary>The tests' output folder, which is named after the target framework.</summary>
    private static DirectoryInfo Framework => new(AppContext.BaseDirectory.TrimEnd(Path.DirectorySeparatorChar));

    /// <summary>Debug or Release, as the tests were built.</summary>
    private static string Configuration => Framework.Parent!.Name;

    /// <summary>The project of the app.</summary>
    private static string Web => Path.Combine(Root, "src", "Interview.Web");

    /// <summary>The app, built in the same configuration as the tests.</summary>
    public static string BuiltApp => Path.Combine(Web, "bin", Configuration, Framework.Name, "Interview.Web");

    /// <summary>The app's question bank, for looking up correct answers.</summary>
    public static QuestionBank Bank => LoadedBank.Value;

    /// <summary>The main quiz, for checking that its answers aren't revealed early.</summary>
    public static Quiz MainQuiz => Bank.FindQuiz(QuizPage.Slug)!;

    /// <summary>The folder with a saved database for each data format.</summary>
    public static string Formats => Path.Combine(Root, "tests", "Interview.Data.Tests", "Formats");

    /// <summary>The configuration files for operators.</summary>
    public static string Deploy => Path.Combine(Root, "src", "deploy");

    /// <summary>The pictures that the app serves.</summary>
    public static string Images => Path.Combine(Root, "wwwroot", "images");

    private static string FindRoot([CallerFilePath] string thisFile = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(thisFile)!, "..", "..", ".."));
}
