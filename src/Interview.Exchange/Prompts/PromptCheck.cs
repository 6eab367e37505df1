using Interview.Exchange.Items;
using Interview.Exchange.Markup;
using Interview.Questions.Kinds.Numeric;

namespace Interview.Exchange.Prompts;

/// <summary>Finds an answer, or another question, in what candidates would read. It works for any format.</summary>
internal sealed class PromptCheck(Item item, string prompt)
{
    private readonly string _prose = PromptSyntax.MaskExhibits(prompt);
    private readonly List<Sentence> _sentences = [.. Sentence.Split(prompt, 0)];

    private bool HasAnswer =>
        item.Kind != ItemKind.Open || item.Explanation.Contains(Sections.ModelAnswer, StringComparison.Ordinal);

    /// <summary>Returns a question with the doubt about its prompt, if there is one, before its reader's.</summary>
    public static Item AddDoubt(Item item)
    {
        var check = new PromptCheck(item, item.File is null ? item.Prompt : AskedText.Parse(item.File).Prompt);
        var doubt = check.FindOtherQuestion() ?? check.FindAnswer() ?? check.FindOptions();
        return CheckKeyCount(doubt is null ? item : item with { Doubts = item.Doubts.Insert(0, doubt) });
    }

    /// <summary>Adds a doubt if the prompt says "Choose two", and the key has another number of options.</summary>
    public static Item CheckKeyCount(Item item)
    {
        var asked = PromptSyntax.KeyCount.Match(
            item.IsChoice ? item.Prompt : "").Groups["count"].Value.ToLowerInvariant();
        var doubt = new Doubt("The prompt asks for another number of options than the key has") { IsAboutKey = true };
        var fits = asked.Length == 0
            || WrittenNumber.ConvertNumberWord(asked) == $"{item.Parts.Count(part => part.IsRight)}";
        return fits || item.LacksKey ? item : item with { Doubts = item.Doubts.Add(doubt) };
    }

    private static string Unescape(string markdown) =>
        Escaping.Unescape(markdown.Replace("\\\n", " ", StringComparison.Ordinal));

    private Doubt? FindOtherQuestion()
    {
        // The parts of one question count up from 1.
        var lines = _sentences.FindAll(
            sentence => sentence.StartsLine && sentence.Markdown is [>= 'A' and <= 'Z', .., '?']);
        var other = _sentences.Skip(1).TakeWhile(sentence => sentence.Markdown is not ['1', '.' or ')' or '\\', ..])
            .FirstOrDefault(sentence => PromptSyntax.QuestionLabel.IsMatch(sentence.Markdown));
        other ??= lines is [{ Start: 0 }, var second, _, ..] ? second : null;
        return other is null
            ? null
            : new Doubt("The prompt seems to contain another question", Unescape(other.Markdown));
    }

    private Doubt? FindAnswer()
    {
        if (PromptSyntax.AnswerLabel.Match(_prose) is { Success: true, Groups: var groups })
        {
            return DoubtFrom(groups["open"].Success ? groups["open"].Index : groups["label"].Index);
        }

        // A check mark that opens a prompt is decoration.
        var options = item.Parts.Select(part => PromptSyntax.MaskExhibits(part.Text));
        if (_prose.TrimStart('✅', '✔', '✓').Split('\n').Concat(options)
            .FirstOrDefault(PromptSyntax.CorrectMark.IsMatch) is { } marked)
        {
            return new Doubt("The question seems to show its answer", Unescape(marked));
        }

        if (!HasAnswer && PromptSyntax.EndVerdict.Match(_prose) is { Success: true } verdict)
        {
            return DoubtFrom(verdict.Groups["verdict"].Index);
        }

        var last = _sentences.FindLastIndex(sentence => sentence.Asks && !sentence.IsSetOff);
        if (HasAnswer || last < 0 || _sentences.ElementAtOrDefault(last + 1) is not { } next)
        {
            return null;
        }

        var followsQuestion = _sentences[last].Markdown.TrimEnd('*', '_').EndsWith('?');
        var isStatement = PromptSyntax.IsStatement(next.Markdown) || next.Markdown is [>= '0' and <= '9', ..];
        return next.IsSetOff || (followsQuestion && isStatement) ? DoubtFrom(next.Start) : null;
    }

    private Doubt? FindOptions() => item.Kind == ItemKind.Open && PromptSyntax.LetteredOptions.IsMatch(_prose)
        && _sentences.Count(sentence => sentence.Asks) < 2
        ? new Doubt("The prompt seems to contain its options. Give each its own line or column")
        : null;

    private Doubt DoubtFrom(int start) => new("The prompt seems to contain its answer", Unescape(prompt[start..]))
    {
        AnswerStart = item.File is null && start > 0 ? start : null,
    };
}
