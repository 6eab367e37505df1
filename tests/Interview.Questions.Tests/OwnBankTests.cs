using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Kinds.TrueFalse;

namespace Interview.Questions.Tests;

/// <summary>Goes through every variant of every question in this repository.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "CI")]
public sealed partial class OwnBankTests
{
    private static readonly Lazy<List<Question>> Variants = new(() =>
        [.. OwnBank.Bank.Questions.SelectMany(question => question.Family?.Variants ?? [question])]);

    [Fact]
    public void Every_correct_answer_is_correct_when_it_is_typed_back()
    {
        var typed = Variants.Value.SelectMany(Shown, (question, text) => (Question: question, Text: text)).ToList();

        Assert.InRange(typed.Count, 1000, int.MaxValue);
        AssertNone(typed
            .Where(item => item.Question.Read(item.Text).Response is not { } read || item.Question.GradeAnswer(
                read).Score < 1)
            .Select(item => $"{item.Question.Id}: {item.Text}"));
    }

    [Fact]
    public void A_drill_names_settings_in_the_words_of_their_story() => Assert.StartsWith(
        "A's pause lasts: ",
        Variants.Value.Single(question => question.Id == "concurrency/break-lease-by-pause").RightAnswer.Plain,
        StringComparison.Ordinal);

    [Fact]
    public void Every_known_mistake_stays_wrong_when_it_is_typed() => AssertNone(
        from question in Variants.Value.OfType<NumericQuestion>()
        from mistake in question.Mistakes
        let response = question.Read(new Quantity(mistake.Value.Value, "").ToText()).Response
        where response is not null && question.GradeAnswer(question.Reread(response)).Score > 0
        select $"{question.Id}: {mistake.Value}");

    [Fact]
    public void No_sentence_breaks_into_a_list() => AssertNone(Found(BrokenSentence(), text => text.Html));

    [Fact]
    public void One_of_something_is_no_plural() => AssertNone(Found(OneWithPlural(), text => text.Plain));

    private static void AssertNone(IEnumerable<string> faults)
    {
        var all = string.Join('\n', faults.Distinct(StringComparer.Ordinal));
        Assert.True(all.Length == 0, all);
    }

    /// <summary>Returns the answer as displayed, and for a number, also without its unit.</summary>
    private static IEnumerable<string> Shown(Question question) => question switch
    {
        NumericQuestion numeric => [numeric.RightAnswer.Plain, (numeric.Answer with { Unit = "" }).ToText()],
        PredictQuestion { Drill.Choices.IsEmpty: true, Drill.Answer.Value.Text: var value } =>
        [
            question.RightAnswer.Plain,
            int.TryParse(value, CultureInfo.InvariantCulture, out var whole) ? new Quantity(whole, "").ToText() : value,
        ],
        ClozeQuestion cloze => [string.Join(ClozeQuestion.Separator, cloze.Gaps.Select(gap => gap.Answers[0]))],
        _ => [],
    };

    private static IEnumerable<string> Found(Regex pattern, Func<RichText, string> form) =>
        from question in Variants.Value
        from text in Texts(question).OfType<RichText>()
        from match in pattern.Matches(form(text))
        select $"{question.Id}: {match.Value}";

    private static IEnumerable<RichText?> Texts(Question question) =>
    [
        RichText.Of(question.Title),
        question.Prompt,
        question.Explanation,
        question.CommonAnswer,
        .. question switch
        {
            ChoiceQuestion choice => choice.Options.SelectMany(option => new[] { option.Text, option.Feedback }),
            NumericQuestion numeric => numeric.Mistakes.Select(mistake => mistake.Feedback),
            TrueFalseQuestion claim => [claim.Feedback],
            PredictQuestion => [question.RightAnswer],
            _ => [],
        },
    ];

    [GeneratedRegex(@".{0,20}[^.:?!;”)>]</p>\s*<[uo]l", RegexOptions.NonBacktracking)]
    private static partial Regex BrokenSentence();

    /// <summary>Matches "1" before a plural, unless the 1 is an ID, as in "node 1 crashes".</summary>
    [GeneratedRegex(
        @"(?<![\w.,/:^-]|(?i:node|server|client|term|version|shard|replica|step|round|worker|thread|partition|any)\s)"
        + @"1\s+((more|other|new)\s+)?(?!(is|was|has|as|does|plus|minus|less|its|this|\w+ss)\b)[a-z]{2,}s\b",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex OneWithPlural();
}
