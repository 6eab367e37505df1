using Interview.Exchange.Fixing;

namespace Interview.Exchange.Tests;

internal static class ImportedFileExtensions
{
    /// <summary>Applies a fix, and returns the files that it gives.</summary>
    public static List<string> Fix(this ImportedFile file, QuestionFix fix) =>
        [.. file.Fixable!.Apply(fix).Select(question => question.WriteForPreview("own/a"))];

    /// <summary>Accepts the preview's offer to move the answer out of the prompt.</summary>
    public static string MoveAnswer(this ImportedFile file) =>
        Assert.Single(file.Fix(new QuestionFix(FixKind.MakeAnswer, file.Doubts[0].AnswerStart!.Value)));
}
