using Interview.Questions;

namespace Interview.Architecture.Tests;

/// <summary>The repository's content, shared by all tests of a project. Files are parsed on first use.</summary>
internal static class ShippedContent
{
    public static string Folder { get; } = Path.Combine(Repository.Root, "content");

    public static QuestionBank Bank { get; } = QuestionBank.Open([Folder], manual: null);
}
