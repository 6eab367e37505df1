using Interview.Exchange.Prompts;

namespace Interview.Exchange.FreeText;

/// <summary>Finds the questions that break their list's conventions, which are what most of its questions do.</summary>
internal static class ListDoubts
{
    public const string MayHoldOptions = "These lines may be options. If so, give them letters";

    private const int MaxOptionWords = 10;
    private const int FooterLines = 5;

    public static void AddAll(List<TextQuestion> questions)
    {
        CheckStarts(questions);
        CheckAnswers(questions.FindAll(question => question.Choice is null));
        CheckAnswers(questions.FindAll(question => question.Choice is not null));
        CheckPlainShapes(questions);

        // Nothing but the end of the file shows where the last answer ends.
        if (questions.Count > 1 && !questions.SkipLast(1).Most(question => FindFinalLink(question) is not null))
        {
            questions[^1].Hold("This may be the end of the page, and not of the answer", FindFinalLink(questions[^1]));
        }

        if (questions.FindAll(question => question.Choice is { Marks.Any: true }) is [{ Choice: { } choice } only])
        {
            var starred = choice.Marks.Starred.Select(index => choice.Options[index][0]);
            only.Hold("This star was read as a mark, but may be text", starred.FirstOrDefault());
        }
    }

    private static bool Most(
        this IEnumerable<TextQuestion> questions, Func<TextQuestion, bool> has, double share = 0.5) =>
        questions.Count(has) > questions.Count() * share;

    private static bool Asks(TextQuestion question) =>
        question.IsAnswered || question.Prompt.Any(span => PromptSyntax.Asks(span.Text));

    /// <summary>A few prompts start with a digit or a sign. If many do, it's a kind of numbering.</summary>
    private static TextSpan? FindLeadingSign(TextQuestion question) =>
        question.Prompt.FirstOrDefault(span => span.Text.Length > 0) is { Kind: SpanKind.Text } first
        && !char.IsLetter(first.Text[0]) && !"`\"“'*_".Contains(first.Text[0], StringComparison.Ordinal) ? first : null;

    private static TextSpan? FindFinalLink(TextQuestion question) => question.ListAnswer().TakeLast(FooterLines)
        .FirstOrDefault(span => span.Kind == SpanKind.Text && span.Source.Contains("://", StringComparison.Ordinal));

    private static void CheckStarts(List<TextQuestion> questions)
    {
        var mostAsk = questions.Most(Asks, share: 0.6);
        var mostHaveNumbers = questions.Most(question => question.Head.Number is not null);
        var mostHaveSigns = questions.Most(question => FindLeadingSign(question) is not null, share: 0.3);
        foreach (var question in questions)
        {
            var head = question.Head;
            question.Hold(
                "This starts with what may be its number or label", FindLeadingSign(question), _ => mostHaveSigns);
            var isOdd = question.HasOtherStyle || (mostHaveNumbers && head.Number is null);
            question.Hold("This isn't formatted like the other questions", head, _ =>
                isOdd && !(question.IsAnswered && head.Asks));

            // Among questions, "Your worst outage." is one too, but "Ports - 80, 443" has its answer.
            var isItem = mostAsk && (head.Number is not null || head.IsListItem)
                && !head.Text.AsSpan().ContainsAny("–—=:")
                && !head.Text.Contains(" - ", StringComparison.Ordinal);
            question.Hold("This doesn't seem to ask anything", head, _ => !Asks(question) && !isItem);
            question.Hold("The text above it may be part of it", question.TextAbove, _ => head.IsPlain);
        }
    }

    /// <summary>Text without a label is an answer only where that's the rule.</summary>
    private static void CheckAnswers(List<TextQuestion> group)
    {
        // In plain paragraphs, text that follows all questions but the last leads up to the next one.
        var mayLeadOn = group is [.., { Head.IsPlain: true, UnlabeledText: null, AnswerLabel: null }];
        var isRare = mayLeadOn
            || !group.Most(question => question.Explanation.Count > 0 || question.AnswerLabel is not null);
        var areUnlabeled = group.Most(question => question.UnlabeledText is not null);

        // Some answers are lists. If nearly all are, and look alike, the lists may be options.
        var areListed = group.Count > 1 && group.Most(StartsLikeOptions, share: 0.67);
        foreach (var question in group)
        {
            var text = question.AnswerLabel is { Source: ['#', ..] } heading ? heading : question.UnlabeledText;
            question.Hold("Few questions have such text, so it may not be an answer", text, _ => isRare);
            question.Hold(MayHoldOptions, question.ListAnswer().Find(span => span.Text.Length > 0), _ =>
                areListed && StartsLikeOptions(question));
            question.Hold(
                "This may be part of the answer",
                question.Prompt.Skip(1).FirstOrDefault(TextDoubts.IsStatement),
                _ => areUnlabeled && question.AnswerLabel is not null);
        }
    }

    private static bool StartsLikeOptions(TextQuestion question)
    {
        var lines = question.ListAnswer().SkipWhile(span => span.Source.Length == 0).ToList();
        var shortCount = lines.TakeWhile(
            span => span.Kind == SpanKind.Text && span.Text.AsSpan().Count(' ') < MaxOptionWords).Count();
        return question.Choice is null
            && (shortCount > 2 || lines.TakeWhile(span => span.IsListItem).Count() is 4 or 5);
    }

    /// <summary>
    /// Plain paragraphs have no numbers to confirm where one question ends, so they have to look alike.
    /// </summary>
    private static void CheckPlainShapes(List<TextQuestion> questions)
    {
        var usual = questions.CountBy(GetShape).MaxBy(shape => (shape.Value, shape.Key.IsChoice)).Key;
        foreach (var (index, question) in questions.Index())
        {
            if (question.Head.IsPlain && GetShape(question) != usual
                && (!question.IsAnswered || question.UnlabeledText is not null))
            {
                const string Beside = "Part of it may be in this question beside it";
                question.Hold("This isn't laid out like the other questions", question.Head);
                questions.ElementAtOrDefault(index + 1)?.Hold(Beside, question.Head);
                questions.ElementAtOrDefault(
                    index - 1)?.Hold(Beside, question.Head, _ => questions[index - 1].UnlabeledText is not null);
            }
        }

        static (bool IsChoice, bool HasLabel, bool HasText) GetShape(TextQuestion question) =>
            (question.Choice is not null, question.AnswerLabel is not null, question.UnlabeledText is not null);
    }
}
