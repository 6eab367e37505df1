using System.Text.RegularExpressions;

namespace Interview.Exchange.Items;

/// <summary>What a question file asks, without what authors add later: keys, feedback, and sections.</summary>
/// <param name="Prompt">The whole prompt on one line, including its quotes, lists, and tables.</param>
/// <param name="Answers">The options, steps, or pairs.</param>
internal sealed partial record AskedText(string Prompt, HashSet<string> Answers)
{
    private const string KindKey = "kind:";

    [GeneratedRegex(@"^- \[.\] ", RegexOptions.NonBacktracking)]
    private static partial Regex OptionMarker { get; }

    [GeneratedRegex(@"^[0-9]+\. ", RegexOptions.NonBacktracking)]
    private static partial Regex StepMarker { get; }

    [GeneratedRegex(@"^\|", RegexOptions.NonBacktracking)]
    private static partial Regex PairMarker { get; }

    /// <summary>Reads a file's text, which doesn't have to be a valid question.</summary>
    public static AskedText Parse(string file)
    {
        // The first line is the "---" that opens the front matter.
        var lines = file.Split('\n').Select(line => line.TrimEnd()).Where(line => line.Length > 0).Skip(1).ToList();
        var keys = lines.TakeWhile(line => line != "---").ToList();
        var kind = keys.Find(line => line.StartsWith(KindKey, StringComparison.Ordinal))?[KindKey.Length..].Trim();
        var body = TakeUntilFirstSection(lines.Skip(keys.Count + 1)).ToList();
        var marker = kind switch
        {
            ItemKind.Order => StepMarker,
            ItemKind.Match => PairMarker,
            _ => OptionMarker,
        };

        // A quote that ends a true-or-false question is its feedback.
        while (kind == ItemKind.TrueFalse && body.Count > 0 && body[^1].StartsWith('>'))
        {
            body.RemoveAt(body.Count - 1);
        }

        var start = FindAnswers(body, marker);
        var answers = body.Skip(start)
            .Where(line => marker.IsMatch(line) && line.Any(char.IsLetterOrDigit))
            .Select(line => marker.Replace(line, ""));
        var prompt = string.Join(' ', body.Take(start).Select(line => line.TrimStart()));
        return new AskedText(prompt, answers.ToHashSet(StringComparer.Ordinal));
    }

    private static IEnumerable<string> TakeUntilFirstSection(IEnumerable<string> lines)
    {
        var isInCode = false;
        foreach (var line in lines)
        {
            if (line.StartsWith("```", StringComparison.Ordinal))
            {
                isInCode = !isInCode;
            }

            if (!isInCode && line.StartsWith("## ", StringComparison.Ordinal))
            {
                yield break;
            }

            yield return line;
        }
    }

    /// <summary>Returns where the final list starts. Any earlier list is part of the prompt.</summary>
    private static int FindAnswers(List<string> body, Regex marker)
    {
        var start = body.Count;
        for (var index = body.Count - 1; index >= 0; index--)
        {
            var continuesAnswer = body[index][0] is ' ' or '\t' or '>';
            if (marker.IsMatch(body[index]))
            {
                start = index;
            }
            else if (!continuesAnswer)
            {
                break;
            }
        }

        return start;
    }
}
