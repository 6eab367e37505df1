using System.Text.RegularExpressions;
using Interview.Exchange.Items;
using Interview.Exchange.Prompts;

namespace Interview.Exchange.FreeText;

/// <summary>Finds the spans that could have another role than the one that they got.</summary>
internal sealed partial class TextDoubts(TextQuestion question, TextQuestion? next)
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    private readonly TextSpan _head = question.Head;
    private readonly List<TextSpan> _prompt = [.. question.Prompt];
    private readonly List<TextSpan> _answer = question.ListAnswer();

    /// <summary>Whether the next question has the next number, so that none can be missing between them.</summary>
    private bool IsConfirmed => _head.Number is not null && (next is null || next.Head.Number == _head.Number + 1);

    public static bool IsStatement(TextSpan span) => span.Kind != SpanKind.Code && PromptSyntax.IsStatement(span.Text);

    public void AddAll()
    {
        question.Hold("This seems to label an answer", _prompt.Skip(1).FirstOrDefault(HasAnswerLabel));
        question.Hold(
            "This may be a question of its own", question.Spans.Skip(1).Where(MayBeQuestion).FirstOrDefault());
        question.Hold(
            "This may be the next topic",
            _answer.Skip(1).LastOrDefault(),
            span => span is { IsMarked: true, IsListItem: false, IsName: true, FollowsBlankLine: true });
        next?.Hold(
            "The text above it may be part of it", question.UnlabeledText, span => LeadsOnRegex().IsMatch(span.Text));
        question.Hold(
            "This may be part of the prompt",
            question.Spans.Find(
                span => span is { Kind: SpanKind.Detail, Role: TextRole.Unused, FollowsBlankLine: false }),
            span => _prompt.Skip(1).Any(above => above.Line == span.Line - 1));
        if (question.Choice is { } choice)
        {
            CheckChoice(choice);
        }
        else
        {
            CheckWritten();
        }
    }

    private static bool HasAnswerLabel(TextSpan span) => AnswerLabelRegex().IsMatch(span.Source);

    private bool MayBeQuestion(TextSpan span, int index)
    {
        // A fence that isn't closed takes the questions below it.
        var read = span.Kind == SpanKind.Code
            ? SpanClassifier.Classify(new TextSpan(span.Line, span.Source.TrimStart('#')))
            : span;
        var hasNextNumber = !IsConfirmed && read.IsMarked && read.Number is not null && read.Number == _head.Number + 1;
        if (span.Kind == SpanKind.Code)
        {
            return read.Asks
                && (hasNextNumber || (_head.IsMarked && span.Source.Split(' ')[0] == _head.Source.Split(' ')[0]));
        }

        if (!_answer.Contains(span))
        {
            return hasNextNumber && span.Role == TextRole.Prompt && span.Style == _head.Style;
        }

        var isAnswered = span.Asks && question.Spans.ElementAtOrDefault(index + 2) is { Kind: SpanKind.Answer };
        var hasOwnKey = span.StartsOptions && question.Choice is not null
            && question.Spans.Skip(index + 1).Any(below => below.Kind is SpanKind.Answer or SpanKind.Task);
        var isPeer = span.Style == _head.Style || span.IsLabeled || span == question.UnlabeledText;
        var standsOut = !IsConfirmed && !span.IsListItem && (span.IsMarked || span.FollowsBlankLine);
        return hasNextNumber || isAnswered || hasOwnKey || (span.EndsWithQuestionMark && (isPeer || standsOut));
    }

    private void CheckChoice(TextChoice choice)
    {
        var options = choice.Options.Zip(choice.Texts, (spans, text) => (Span: spans[0], Text: text, spans.Count))
            .ToList();
        question.Hold("This option is empty", options.Find(option => option is { Count: 1, Text: "" }).Span);
        question.Hold("This may be more than one option", options.Find(option => HoldsLetter(option.Text)).Span);
        question.Hold("This may be an option", _prompt.Find(span => span.StartsOptions));
        question.Hold(
            "This may be part of the prompt, an option, or the key",
            question.UnlabeledText,
            span => span is { Kind: SpanKind.Option, FollowsBlankLine: false }
                || (span.Kind is SpanKind.Option or SpanKind.Code
                    && !question.Spans.Exists(other => other.Role == TextRole.Key)));

        static bool HoldsLetter(string text) =>
            TextSyntax.InnerOption.IsMatch(PromptSyntax.MaskExhibits(text)) && !OptionReferences.Any([text], []);
    }

    private void CheckWritten()
    {
        var afterAsking = _prompt.SkipWhile(span => !PromptSyntax.Asks(span.Text)).Skip(1)
            .Where(span => !TextQuestion.IsWrapped(_prompt[_prompt.IndexOf(span) - 1], span)).ToList();
        var texts = _answer.FindAll(span => span.Text.Length > 0);
        var start = texts.FirstOrDefault();
        question.Hold(
            "This seems to label an answer", texts.Find(span => span != question.AnswerLabel && HasAnswerLabel(span)));
        question.Hold("This may be the key of several questions", question.AnswerLabel, span =>
            PluralRegex().IsMatch(span.Source) && start?.Number is not null);
        question.Hold(ListDoubts.MayHoldOptions, start, span =>
            question.AnswerLabel is not { Source.Length: > 0 } && MayBeOption(span));
        question.Hold(ListDoubts.MayHoldOptions, texts.Find(
            span => span.Kind == SpanKind.Text && MarkedRegex().IsMatch(span.Source)));
        question.Hold("This may be part of the prompt", question.UnlabeledText, MayBePrompt);
        if (question.AnswerLabel is null)
        {
            question.Hold("This may be the answer", afterAsking.Find(IsStatement));
            question.Hold("This may be a question of its own", afterAsking.Find(
                span => span is { Asks: true, FollowsBlankLine: true }));
            return;
        }

        // Options can also be lines without letters, or numbers within the prompt's line.
        var lineCount = afterAsking.Count(IsStatement);
        var isPosition = start?.Text is [>= '1' and <= '9']
            && (lineCount > 0 || _head.Text.Contains("2)", StringComparison.Ordinal));
        question.Hold(
            "This may name an option, but none were found",
            start,
            span => isPosition || LetterRegex().IsMatch(span.Text) || (lineCount > 1 && texts.Count == 1));
    }

    private bool MayBeOption(TextSpan first)
    {
        var items = _answer.SkipWhile(span => span != first).TakeWhile(span => span.IsListItem)
            .Select(span => span.Text).ToList();
        var isRepeated = _answer.Exists(span => items.Contains(span.Source.Trim(), StringComparer.Ordinal));
        return first.Kind is SpanKind.Option or SpanKind.Task
            || (items.Count > 1 && (isRepeated || ChoiceRegex().IsMatch(_head.Text)));
    }

    private bool MayBePrompt(TextSpan first)
    {
        var isExhibit = first.Kind != SpanKind.Text || first.IsListItem || first.IsName
            || first.Text is ['!' or '|' or '<' or '`', ..];
        return (isExhibit && ExhibitRegex().IsMatch(_prompt[^1].Text))
            || ConditionRegex().IsMatch(first.Text)
            || TextQuestion.Continues(_prompt[^1], first);
    }

    /// <summary>
    /// Matches any short label that speaks of an answer, including those that the reader doesn't know.
    /// </summary>
    [GeneratedRegex(@"^[^\w`""]*((\w+ )?(answers?|ans|correct)( \w+){0,2}[*_ ]*([:：]|[-=]+>)|answer\W*$)", Options)]
    private static partial Regex AnswerLabelRegex();

    [GeneratedRegex(
        @"\b(following|below|these|output|(this|given) (code|snippet|program|query|function|diagram|class|table))\b",
        Options)]
    private static partial Regex ExhibitRegex();

    [GeneratedRegex(@"^\W*(assume|constraints?|requirements?|be (specific|brief)|\d+ (points?|marks?))\b", Options)]
    private static partial Regex ConditionRegex();

    [GeneratedRegex(@"\b(questions? \d|(next|following) (\w+ )?questions?)", Options)]
    private static partial Regex LeadsOnRegex();

    [GeneratedRegex(@"^[*(]*(option )?[a-i]([*]*$|[.),]|\s[-–—] )", Options)]
    private static partial Regex LetterRegex();

    [GeneratedRegex(@"\b(which (one|of)|choose|select|pick)\b", Options)]
    private static partial Regex ChoiceRegex();

    /// <summary>Matches a key's mark, or a second option in markup that the reader doesn't know.</summary>
    [GeneratedRegex(@"[(\[]correct[)\]]|^(<[^>]*>|\W)+b[.)]\s", Options)]
    private static partial Regex MarkedRegex();

    [GeneratedRegex("answers|key", Options)]
    private static partial Regex PluralRegex();
}
