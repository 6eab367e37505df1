using Interview.Questions.Kinds;
using Interview.Questions.Kinds.MultipleChoice;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Library.Answering;

/// <summary>An option, with what the learner's tries have shown about it.</summary>
internal sealed record MarkedOption(QuestionOption Option)
{
    public AnswerOption.ResultState State { get; init; }

    /// <summary>The label on its border, such as "Your answer".</summary>
    public string? Tag { get; init; }

    /// <summary>The index of the first try that chose it, or -1.</summary>
    public int Try { get; init; } = -1;

    /// <summary>The ID of the feedback that it opens, or null if it has none yet.</summary>
    public int? Tab { get; init; }

    /// <summary>Whether the screen opens on its feedback.</summary>
    public bool IsDefault { get; init; }

    public bool IsRight => State == AnswerOption.ResultState.Right;

    /// <summary>Marks a question's options, in the order in which they're shown.</summary>
    public static List<MarkedOption> ListAll(QuestionCardState card)
    {
        var options = OptionPositions.ListOptions(card.Item)
            .Select((option, index) => Mark(card, option, index))
            .ToList();
        var defaultOption = FindDefault(card, options);
        return options.ConvertAll(option => option == defaultOption ? option with { IsDefault = true } : option);
    }

    private static MarkedOption Mark(QuestionCardState card, QuestionOption option, int index)
    {
        var tryIndex = FindTry(card, option);
        var marked = new MarkedOption(option) { Try = tryIndex, Tab = card.IsRevealed ? option.Index : null };
        if (card.IsRevealed && option.IsRight(card.Question))
        {
            var isLeftOut = card.Question is MultipleChoiceQuestion && tryIndex < 0 && !card.Tries.IsEmpty;
            var tag = isLeftOut ? AnswerVerdict.LeftOutTag : AnswerVerdict.CorrectTag;
            return marked with { State = AnswerOption.ResultState.Right, Tag = tag };
        }

        if (tryIndex >= 0)
        {
            return marked with
            {
                State = AnswerOption.ResultState.Wrong,
                Tag = AnswerVerdict.GetTryTag(tryIndex, card.Tries.Length),
                Tab = marked.Tab ?? tryIndex,
            };
        }

        if (card.IsRevealed)
        {
            return marked with { State = AnswerOption.ResultState.Other };
        }

        if (index == card.RuledOut)
        {
            return marked with { State = AnswerOption.ResultState.Out, Tag = AnswerVerdict.RuledOutTag };
        }

        return marked;
    }

    private static int FindTry(QuestionCardState card, QuestionOption option)
    {
        if (card.Question is not MultipleChoiceQuestion)
        {
            return card.Tries.IndexOf(option.Response);
        }

        // Checkboxes can show only one try, but sessions from earlier releases can have several.
        var isChosen = card.OpenTry >= 0 && OptionPositions.IsPicked(card.Tries[card.OpenTry], option.Index);
        return isChosen ? card.OpenTry : -1;
    }

    private static MarkedOption? FindDefault(QuestionCardState card, List<MarkedOption> options)
    {
        if (card.OpensOnAnswer)
        {
            return options.Find(option => option.IsRight);
        }

        if (card.OpenTry < 0)
        {
            return null;
        }

        if (card.Question is not MultipleChoiceQuestion)
        {
            return options.Find(option => option.Option.Response == card.Tries[card.OpenTry]);
        }

        // With checkboxes, a wrong choice comes first, and then a correct option that was left out.
        return options.Find(option => option.State == AnswerOption.ResultState.Wrong)
            ?? options.Find(option => option is { IsRight: true, Try: < 0 })
            ?? options.Find(option => option.IsRight);
    }
}
