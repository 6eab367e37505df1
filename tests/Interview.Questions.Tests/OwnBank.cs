namespace Interview.Questions.Tests;

/// <summary>The content of this repository.</summary>
internal static class OwnBank
{
    public static string Content { get; } = Path.Combine(Root(), "content");

    /// <summary>The question bank, shared by all tests. Files are parsed on first use.</summary>
    public static QuestionBank Bank { get; } = QuestionBank.Open([Content], manual: null);

    private static string Root()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "Interview.sln")))
        {
            folder = Path.GetDirectoryName(folder)!;
        }

        return folder;
    }
}
