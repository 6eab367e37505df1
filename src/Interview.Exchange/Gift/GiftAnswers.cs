using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Gift;

/// <summary>Parses the answers between a question's braces, which determine its kind.</summary>
internal sealed partial class GiftAnswers(GiftTexts texts, ImportCollector collector, int line)
{
    // The placeholder for answers in the middle of a sentence. It works in every text format.
    private const string Blank = "…";

    private const char GapPlaceholder = '\uE100';

    /// <summary>The question with its answers.</summary>
    /// <param name="item">The question as parsed so far.</param>
    /// <param name="answers">The text between the braces.</param>
    /// <param name="before">The text before them.</param>
    /// <param name="after">The text after them; often empty.</param>
    public Item Read(Item item, string answers, string before, string after)
    {
        var trueFalse = TrueFalseRegex().Match(answers);
        var text = after.Trim().Length > 0 ? $"{before}{Blank}{after}" : before;
        var asked = item with { Prompt = texts.Read(text) };
        if (answers.Length == 0)
        {
            return asked with { Kind = ItemKind.Open };
        }

        if (answers[0] == '#')
        {
            return ReadNumber(asked, answers[1..]);
        }

        if (trueFalse.Success)
        {
            return ReadTrueFalse(asked, trueFalse);
        }

        if (answers.Contains('~', StringComparison.Ordinal))
        {
            return ReadChoice(asked, GiftText.ProtectInnerEquals(answers));
        }

        if (answers.Contains('=', StringComparison.Ordinal) && answers.Contains("->", StringComparison.Ordinal))
        {
            return ReadPairs(asked, answers);
        }

        if (!answers.Contains('=', StringComparison.Ordinal) && answers.Contains('\n', StringComparison.Ordinal))
        {
            throw new UnreadableException("Start each correct answer with = and each wrong one with ~.");
        }

        return ReadWords(item, answers, before, after);
    }

    private Item ReadChoice(Item item, string answers)
    {
        var options = ParseParts(answers, '~').ToImmutableArray();
        var isSingle = options.Any(option => option.Mark == '=');
        if (isSingle && options.Any(option => option.Weight is > 0 and < 100))
        {
            collector.Note(line, "An option with partial credit counts as wrong here.");
        }

        var parts = options.Select(option => new ItemPart(
            texts.Read(option.Text), IsRight(option), texts.Read(option.Feedback)));
        item = item with { Kind = isSingle ? ItemKind.SingleChoice : ItemKind.MultipleChoice, Parts = [.. parts] };
        if (!isSingle || options.Count(IsRight) == 1)
        {
            return item;
        }

        var doubt = new Doubt("It has several keys, so an = in an option may lack its backslash") { IsAboutKey = true };
        return item with { Kind = ItemKind.MultipleChoice, Doubts = [doubt] };

        bool IsRight(GiftPart option) => isSingle ? option.Mark == '=' || option.Weight == 100 : option.Weight > 0;
    }

    private Item ReadTrueFalse(Item item, Match trueFalse)
    {
        var isTrue = trueFalse.Groups["answer"].Value[0] is 'T' or 't';
        var wrongFeedback = texts.Read(trueFalse.Groups["wrong"].Value);
        var rightFeedback = texts.Read(trueFalse.Groups["right"].Value);
        return item with
        {
            Kind = ItemKind.TrueFalse,
            Parts =
            [
                new ItemPart("True", isTrue, isTrue ? rightFeedback : wrongFeedback),
                new ItemPart("False", !isTrue, isTrue ? wrongFeedback : rightFeedback),
            ],
        };
    }

    private Item ReadNumber(Item item, string answers)
    {
        var parts = ParseParts(answers, '=').ToList();
        var catchAllCount = parts.RemoveAll(IsCatchAll);
        if (catchAllCount > 0)
        {
            collector.Note(line, "Feedback for all other numbers was skipped.");
        }

        var numbers = parts
            .Select(part => (part.Weight, Value: ParseRange(part.Text), Feedback: texts.Read(part.Feedback)))
            .ToList();
        var right = numbers.FindIndex(number => number.Weight is null or 100);
        if (right < 0)
        {
            throw new UnreadableException("None of its numbers is marked correct.");
        }

        if (numbers.Where((number, index) => index != right && number.Weight != 0).Any())
        {
            collector.Note(line, "Another number that earns credit was skipped.");
        }

        return item with
        {
            Kind = ItemKind.Numeric,
            Tolerance = numbers[right].Value.Tolerance,
            Parts =
            [
                new ItemPart(BankItem.FormatNumber(numbers[right].Value.Middle), Feedback: numbers[right].Feedback),
                .. numbers.Where(number => number.Weight == 0).Select(number => new ItemPart(
                    BankItem.FormatNumber(number.Value.Middle), IsRight: false, number.Feedback)),
            ],
        };
    }

    private Item ReadPairs(Item item, string answers)
    {
        var pairs = ParseParts(answers, '=').Select(part => part.Text.Split("->", 2)).ToList();
        if (!pairs.All(pair => pair.Length == 2))
        {
            throw new UnreadableException("One of its pairs has no arrow ->.");
        }

        return item with
        {
            Kind = ItemKind.Match,
            Parts = [.. pairs.Select(pair => new ItemPart(
                texts.Read(pair[0]), Partner: texts.ReadWords(pair[1])))],
        };
    }

    // A short answer becomes a cloze gap, at the end of the text if nothing follows.
    private Item ReadWords(Item item, string answers, string before, string after)
    {
        var words = ParseParts(answers, '=')
            .Select(part => (GiftText.Restore(part.Text), part.Weight ?? 100, part.Feedback.Trim()))
            .ToList();
        var right = ShortAnswers.ListCorrect(words, what => collector.Note(line, what)).ToList();

        // Moodle puts no space between the end of the question and its answer.
        var followsSentence = after.Trim().Length == 0 && before is [.., '?' or '.' or '!' or ':'];
        var space = followsSentence ? " " : "";
        return item with
        {
            Kind = ItemKind.Cloze,
            Prompt = texts.Read(before + space + GapPlaceholder + after)
                .Replace(
                    GapPlaceholder.ToString(),
                    Gaps.Format(right.Select(Escaping.EscapeWords)),
                    StringComparison.Ordinal),
        };
    }

    // Moodle writes catch-all feedback as "~#…". Handwritten files also use "=*#…".
    private static bool IsCatchAll(GiftPart part) =>
        part.Text.Trim() is "" or "*" && (part.Mark == '~' || part.Weight == 0);

    // The first answer needs no mark.
    private static IEnumerable<GiftPart> ParseParts(string answers, char defaultMark)
    {
        var startsWithMark = answers.AsSpan().TrimStart() is ['=' or '~', ..];
        var marked = startsWithMark ? answers : defaultMark + answers;
        foreach (Match part in PartRegex().Matches(marked))
        {
            var weight = part.Groups["weight"];
            yield return new GiftPart(
                part.Groups["mark"].Value[0],
                weight.Success ? ParseDecimal(weight.Value) : null,
                part.Groups["text"].Value,
                part.Groups["feedback"].Value);
        }
    }

    private static (decimal Middle, decimal Tolerance) ParseRange(string text)
    {
        var words = GiftText.Restore(text).Trim();
        var ends = words.Split("..");
        if (ends.Length == 2)
        {
            var low = ParseDecimal(ends[0]);
            var high = ParseDecimal(ends[1]);
            return ((low + high) / 2, (high - low) / 2);
        }

        var parts = words.Split(':');
        return (ParseDecimal(parts[0]), parts.Length > 1 ? ParseDecimal(parts[1]) : 0);
    }

    private static decimal ParseDecimal(string text)
    {
        if (!decimal.TryParse(text.Trim(), NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            throw new UnreadableException($"\"{text.Trim()}\" isn't a number.");
        }

        return number;
    }

    [GeneratedRegex(
        @"^(?<answer>T|F|(?i:true|false))\s*(#(?<wrong>[^#]*)(#(?<right>[^#]*))?)?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex TrueFalseRegex();

    [GeneratedRegex(
        @"(?<mark>[=~])\s*(%(?<weight>-?[0-9.]+)%)?(?<text>[^=~#]*)(#(?<feedback>[^=~]*))?",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex PartRegex();

    private sealed record GiftPart(char Mark, decimal? Weight, string Text, string Feedback);
}
