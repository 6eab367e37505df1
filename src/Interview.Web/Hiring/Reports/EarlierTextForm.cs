using System.Collections.Immutable;
using Interview.Data.Hiring.Reports;
using Interview.Playback.Formatting;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Reports;

/// <summary>The values and sentences of <see cref="EarlierTextFields"/>.</summary>
internal static class EarlierTextForm
{
    private const string NoPair = "none";

    public static IEnumerable<SelectOption> ListOptions(RewordedPart reworded) =>
    [
        .. reworded.Choices.Select(part => new SelectOption($"{part.Index}", part.Text)),
        new(NoPair, "Nothing: it was removed"),
    ];

    public static string GetPair(EarlierTextChoice choice, QuestionPart part) =>
        choice.Pairs.TryGetValue(part.Index, out var index) ? $"{index}" : NoPair;

    /// <summary>Changes a pair, which takes the confirmation back. A new part stands for only one old part.</summary>
    public static EarlierTextChoice SetPair(EarlierTextChoice choice, QuestionPart part, string value)
    {
        var index = FormText.ParseInt(value);
        var pairs = choice.Pairs.Where(pair => pair.Key != part.Index && pair.Value != index).ToDictionary();
        if (index is not null)
        {
            pairs[part.Index] = index.Value;
        }

        return new EarlierTextChoice(choice.Test, choice.Hash, pairs);
    }

    /// <summary>Replaces the choice for the same wording.</summary>
    public static ImmutableArray<EarlierTextChoice> Replace(
        ImmutableArray<EarlierTextChoice> choices, EarlierTextChoice choice) =>
        choices.RemoveAll(other => other.Test == choice.Test && other.Hash == choice.Hash).Add(choice);

    public static string DescribeEffect(EarlierText text)
    {
        var gains = text.Changes.Count(change => change.After > change.Before);
        var losses = text.Changes.Length - gains;
        var effect = text.Changes.IsEmpty
            ? "No one who has finished would gain or lose by the new key."
            : $"By the new key, {gains} would gain and {losses} would lose.";
        if (text.Taking == 0)
        {
            return effect;
        }

        return $"{effect} It would also score {Numbers.Pluralize(text.Taking, "person who's", "people who are")} "
            + "taking the test with the earlier wording.";
    }

    public static string Describe(AnswerChange change) => $"{change.Name} answered “{change.Answer}”: "
        + $"{Numbers.Format(change.Before, "0.##")} → {Numbers.Format(change.After, "0.##")}";
}
