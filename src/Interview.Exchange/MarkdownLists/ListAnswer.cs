using Interview.Exchange.Items;
using Interview.Exchange.Prompts;

namespace Interview.Exchange.MarkdownLists;

/// <summary>Reads a question without options as true-false, numeric, or written, depending on its answer.</summary>
/// <param name="convert">Converts the list's text to the bank's Markdown.</param>
/// <param name="warn">Receives a message for each guess.</param>
internal sealed class ListAnswer(Func<string, string> convert, Action<string> warn)
{
    // A longer number would be rounded.
    private const int MaxDigits = 15;

    /// <summary>Whether the question has a rubric, which only a written answer is graded by.</summary>
    public bool HasRubric { get; init; }

    public Item Read(string prompt, string answer) =>
        ReadKeyInPrompt(prompt, answer) ?? ReadKeyInAnswer(prompt, answer) ?? CreateWritten(prompt, answer, "");

    private static string GetKey(string answer) => answer.Split('\n')[0].Trim().TrimEnd('.', '*').TrimStart('*');

    private static string? GuessKind(string prompt, string key)
    {
        if (bool.TryParse(key, out _) || ListSyntax.TrueOrFalseRegex().IsMatch(prompt))
        {
            return ItemKind.TrueFalse;
        }

        var isNumber = ListSyntax.BareNumberRegex().IsMatch(key) && key.Count(char.IsDigit) <= MaxDigits;
        return isNumber && !CouldNameOption(prompt, key) ? ItemKind.Numeric : null;
    }

    private static bool CouldNameOption(string prompt, string key)
    {
        var prose = PromptSyntax.MaskExhibits(prompt);
        if (ListSyntax.OptionLabelRegex().Count(prose) > 1)
        {
            return true;
        }

        // Options may be lines without labels, and a prompt that asks nothing may itself be the last option.
        var asks = ListSyntax.AsksRegex().IsMatch(prose) || PromptSyntax.Request.IsMatch(prose);
        var linesBelow = ListSyntax.MarkCode(prompt.Split('\n').Skip(1))
            .Count(line => !line.IsCode && !string.IsNullOrWhiteSpace(line.Text));
        return key.Length == 1 && (!asks || linesBelow > 1);
    }

    private Item? ReadKeyInPrompt(string prompt, string answer)
    {
        var match = ListSyntax.TrailingKeyRegex().Match(prompt);
        var followsSentence = match.Groups["end"].Success;
        var isDeclared = ListSyntax.TrueOrFalseRegex().IsMatch(prompt);
        var isKey = (match.Success && isDeclared) || ListSyntax.KeyedStatementRegex().IsMatch(prompt);
        var hasKeyBelow = bool.TryParse(GetKey(answer), out var keyBelow);

        // In "while (true)", the word is part of the statement.
        if (!isKey || (hasKeyBelow && !followsSentence))
        {
            return null;
        }

        var key = match.Groups["key"].Value;
        if (hasKeyBelow && keyBelow != key.StartsWith("t", StringComparison.OrdinalIgnoreCase))
        {
            throw new UnreadableException("It's marked as both true and false.");
        }

        var statement = prompt[..match.Index] + match.Groups["end"].Value;
        if (!isDeclared || !followsSentence)
        {
            WarnOfGuess(statement, ItemKind.TrueFalse, key);
        }

        if (answer.Length > 0 && !ListSyntax.ExplanationLabelRegex().IsMatch(answer))
        {
            warn($"The text below {ImportCollector.QuoteName(statement)} was read as its explanation.");
        }

        return KindConverter.Convert(CreateWritten(statement, key, answer), ItemKind.TrueFalse);
    }

    private Item? ReadKeyInAnswer(string prompt, string answer)
    {
        var key = GetKey(answer);
        var rest = answer.Split('\n', 2).ElementAtOrDefault(1)?.Trim() ?? "";
        var isOnlyKey = rest.Length == 0 || ListSyntax.ExplanationLabelRegex().IsMatch(rest);
        if (HasRubric || !isOnlyKey || GuessKind(prompt, key) is not { } kind)
        {
            return null;
        }

        var item = KindConverter.Convert(CreateWritten(prompt, key, rest), kind);
        if (item is not null && !ListSyntax.TrueOrFalseRegex().IsMatch(prompt))
        {
            WarnOfGuess(prompt, kind, item.Parts[0].Text);
        }

        return item;
    }

    private Item CreateWritten(string prompt, string answer, string explanation) => new()
    {
        Kind = ItemKind.Open,
        Prompt = convert(prompt),
        Explanation = Sections.Join(
            (Sections.ModelAnswer, convert(answer)),
            (Sections.Why, convert(ListSyntax.ExplanationLabelRegex().Replace(explanation, "")))),
    };

    private void WarnOfGuess(string prompt, string kind, string key) =>
        warn($"{ImportCollector.QuoteName(prompt)} was read as a {kind} question with the answer \"{key}\".");
}
