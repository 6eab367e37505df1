using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Web.Library.Answering;

/// <summary>What a question card shows and offers, in practice or in an exam.</summary>
/// <param name="Item">The question, with its tries and hints so far.</param>
/// <param name="IsExam">Whether help and feedback are withheld.</param>
/// <param name="HasCompared">Whether the learner asked to compare their text with the model answer.</param>
public sealed record QuestionCardState(SessionItem Item, bool IsExam = false, bool HasCompared = false)
{
    private static readonly RichText Postponed = RichText.Of("You'll see what really happens after your last try.");

    public bool IsRevealed => !IsExam && Item.IsSettled;

    public bool IsComparing => Item.Question is OpenQuestion && (HasCompared || IsRevealed);

    public bool CanCheck => !IsExam && !Item.IsSettled && Item.CanBeAnswered;

    public bool CanReveal => CanCheck && !IsComparing;

    public bool HasHint => CanReveal && QuizHints.HasMore(Item);

    /// <summary>The misconceptions behind a wrong try. If its run has to wait, so do their corrections.</summary>
    public ImmutableArray<Remark> Misconceptions =>
    [
        .. from remark in WrongTry?.Remarks ?? []
           where remark.Misconception is not null
           select Waits(remark) ? remark with { Feedback = Postponed } : remark,
    ];

    /// <summary>The outcome of the last try, or null before there is one.</summary>
    public QuizNotice? Outcome => WrongTry switch
    {
        { } grade => QuizNotice.CreateRetry(grade.Score),
        _ => IsRevealed ? new QuizNotice($"{AnswerVerdict.Describe(Item)}.", IsWarning: false) : null,
    };

    /// <summary>The positions of the options that a hint or a wrong try has ruled out.</summary>
    public ImmutableHashSet<int> RuledOut => CanCheck && QuizHints.FindEliminatedOption(Item) is { } eliminated
        ? [.. TriedOptions, eliminated]
        : [.. TriedOptions];

    /// <summary>The last answer, as the inputs show it.</summary>
    public string LastAnswer => Item.Answer is { } given ? DeselectRuledOut(ToPositions(given.Response)) : "";

    private Grade? WrongTry => CanCheck && Item.Answer is { } given ? Item.Question.Mark(given.Response) : null;

    private IEnumerable<int> TriedOptions => CanCheck && Item is { Answer: { } last, Question: SingleChoiceQuestion }
        ? Item.EarlierTries.Add(last.Response)
            .Select(response => int.Parse(ToPositions(response), CultureInfo.InvariantCulture))
        : [];

    /// <summary>Creates the item for a question outside a session.</summary>
    public static SessionItem CreateItem(Question question) =>
        new(0, "", "", question, PracticeOrder.Compute(question), IsFlagged: false, Answer: null, IsSettled: false);

    public string DeselectRuledOut(string draft) =>
        RuledOut.Where(place => OptionPositions.IsPicked(draft, place)).Aggregate(draft, OptionPositions.Toggle);

    private bool Waits(Remark remark) => Item.Question is ChoiceQuestion { Run: { } run } choice
        ? choice.Options.Zip(run.Options).Any(option => option.First.Text == remark.About && option.Second.Waits)
        : Item.Question.Run?.Answer is not null;

    private string ToPositions(string response) =>
        OptionPositions.FromResponse(Item.Question, Item.OptionOrder, response);
}
