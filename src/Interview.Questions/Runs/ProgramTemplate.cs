using System.Text.RegularExpressions;
using Interview.Questions.Reading;
using Interview.Simulation.Programs;

namespace Interview.Questions.Runs;

/// <summary>Fills in a program's <c>$names</c>, and traces the result back to the lines of its file.</summary>
public sealed partial class ProgramTemplate(YamlText program, IReadOnlyDictionary<string, YamlText> values)
{
    /// <summary>Lists the names that a text uses, without their dollar signs.</summary>
    internal static IEnumerable<string> ListNames(string text) =>
        NameRegex().Matches(text).Select(name => name.Groups["name"].Value);

    /// <summary>Returns the program's text. A name without a value is left out.</summary>
    internal string Expand() => string.Concat(ListParts().Select(part => part.Value));

    /// <summary>Lists the names that the program or its values use, but that have no value.</summary>
    internal IEnumerable<string> ListMissingNames() => Fill(SplitLines(program)).Prepend(program)
        .SelectMany(part => ListNames(part.Value))
        .Where(name => !values.ContainsKey(name));

    /// <summary>Finds the file's line for a one-based line and column of the expanded text.</summary>
    internal int FindFileLine(int line, int column)
    {
        var lineStart = Expand().Split('\n').Take(line - 1).Sum(text => text.Length + 1);
        var offset = lineStart + column - 1;
        var fileLine = program.Line;
        foreach (var part in ListParts().Where(part => part.Value.Length > 0))
        {
            // An error at the end of a line is about the text before that end.
            if (offset < 0 || (offset == 0 && part.Value[0] == '\n'))
            {
                break;
            }

            fileLine = part.Line;
            offset -= part.Value.Length;
        }

        return fileLine;
    }

    [GeneratedRegex(@"\$(?<name>[a-z]\w*)", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex NameRegex();

    /// <summary>Only a block that keeps its line breaks can be traced line by line.</summary>
    private static IEnumerable<YamlText> SplitLines(YamlText text)
    {
        if (text.BlockLine is not { } first)
        {
            return [text];
        }

        var lines = text.Value.Split('\n');
        return lines.Select((line, index) => new YamlText(first + index, index > 0 ? $"\n{line}" : line));
    }

    /// <summary>The second pass fills in the names within values.</summary>
    private List<YamlText> ListParts() => Fill(Fill(SplitLines(program)));

    /// <summary>Replaces each name. It stops adding text once the parser will reject the length.</summary>
    private List<YamlText> Fill(IEnumerable<YamlText> parts)
    {
        var filled = new List<YamlText>();
        var addedLength = 0;
        foreach (var part in parts)
        {
            var start = 0;
            foreach (Match name in NameRegex().Matches(part.Value))
            {
                filled.Add(new YamlText(part.Line, part.Value[start..name.Index]));
                start = name.Index + name.Length;
                var hasRoom = addedLength <= ProgramText.MaxCharacters;
                if (hasRoom && values.TryGetValue(name.Groups["name"].Value, out var value))
                {
                    filled.AddRange(SplitLines(value));
                    addedLength += value.Value.Length;
                }
            }

            filled.Add(new YamlText(part.Line, part.Value[start..]));
        }

        return filled;
    }
}
