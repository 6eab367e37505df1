using Interview.Questions.Reading;
using Markdig.Syntax;

namespace Interview.Questions.Kinds;

/// <summary>Extracts the answer block, such as a step list or table, from the end of a prompt.</summary>
internal static class PromptEnd
{
    /// <summary>Removes and returns the last matching block, or reports an error and returns null.</summary>
    /// <param name="file">The question's file.</param>
    /// <param name="fits">Determines whether a block of the type matches.</param>
    /// <param name="name">What the block is called, such as <c>numbered list</c>.</param>
    /// <param name="advice">How to write one.</param>
    public static T? Take<T>(QuestionFile file, Predicate<T> fits, string name, string advice)
        where T : Block
    {
        var index = file.Prompt.FindLastIndex(block => block is T candidate && fits(candidate));
        if (index < 0)
        {
            file.Faults.Add(file.BodyLine, $"The prompt does not end in a {name}.", advice);
            return null;
        }

        if (index + 1 < file.Prompt.Count)
        {
            file.Faults.Add(
                file.Body.LineOf(file.Prompt[index + 1]),
                $"There is text after the {name}.",
                "Move the text above it.");
        }

        var block = (T)file.Prompt[index];
        file.Prompt.RemoveRange(index, file.Prompt.Count - index);
        return block;
    }

    /// <summary>Reports a wrong number of parts.</summary>
    public static void CheckCount(int count, int min, int max, string parts, int line, FaultList faults)
    {
        if (count < min || count > max)
        {
            faults.Add(line, $"The number of {parts} is {count}.", $"Give {min} to {max}.");
        }
    }

    /// <summary>Reports empty and duplicate texts.</summary>
    public static void CheckTexts(IEnumerable<(RichText Text, int Line)> parts, string part, FaultList faults)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (text, line) in parts)
        {
            if (text.Plain.Length == 0)
            {
                faults.Add(line, $"This {part} is empty.", "Write what it says, or remove it.");
            }
            else if (!seen.Add(text.Plain))
            {
                faults.Add(line, $"Another {part} is identical.", "Change one of them, or remove it.");
            }
        }
    }
}
