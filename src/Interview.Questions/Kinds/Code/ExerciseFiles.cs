using Interview.Questions.Reading;
using Interview.Questions.Rendering;

namespace Interview.Questions.Kinds.Code;

/// <summary>Reads one exercise without the rest of a bank, which takes far longer to load.</summary>
public static class ExerciseFiles
{
    /// <summary>Reads an exercise; its topic and its sources aren't looked up.</summary>
    /// <param name="path">The path to use in error messages.</param>
    /// <param name="text">Its Markdown.</param>
    /// <returns>The exercise, or null for a question of another kind.</returns>
    /// <exception cref="UnreadableQuestionException">The text isn't a valid question.</exception>
    public static CodeQuestion? Read(string path, string text)
    {
        var markdown = MarkdownFile.Read(BankFile.FromText(path, text), MarkdownBody.WithinPage);
        var idEntry = markdown?.FrontMatter.Entries.FirstOrDefault(entry => entry.Key == "id");
        var id = (idEntry?.Value as YamlText)?.Value ?? "code/exercise";
        var file = BankFile.FromText(path, text);
        var question = QuestionReader.Read(id, file, Registers.None).Question
            ?? throw new UnreadableQuestionException(file.Faults.ToImmutableArray()[0]);
        return question as CodeQuestion;
    }
}
