using Interview.Data.Sessions;
using Interview.Web.Library.Answering;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Quizzes;

/// <summary>Groups a session's questions for the overview, and describes the state of each.</summary>
public sealed partial class QuizOverview
{
    [Parameter, EditorRequired] public required QuizRun Run { get; set; }
    [Parameter] public EventCallback<int> Go { get; set; }
    [Parameter] public EventCallback Close { get; set; }
    [Parameter] public EventCallback Finish { get; set; }

    private Session Session => Run.Session;

    private int UnansweredCount => Run.Length - Run.Answered;

    private bool HasUnanswered => UnansweredCount > 0;

    private bool IsAdaptive => Session.Wishes is not null;

    private bool WarnsOfUnanswered => HasUnanswered && !IsAdaptive;

    /// <summary>Adaptive practice mixes its subjects, so it has only one group.</summary>
    private IEnumerable<IGrouping<string, SessionItem>> Sections =>
        Session.Items.GroupBy(item => IsAdaptive ? "" : item.SectionTitle, StringComparer.Ordinal);

    private string Counts
    {
        get
        {
            var flagged = Session.Items.Count(item => item.IsFlagged);
            var unanswered = UnansweredCount == 0 ? "All answered" : $"{UnansweredCount} unanswered";
            return flagged == 0 ? unanswered : $"{unanswered}, {flagged} flagged";
        }
    }

    private static bool IsPending(SessionItem item) => item is { IsSettled: false, CanBeAnswered: true };

    private static string GetCellText(SessionItem item) => item.IsRetry ? "R" : $"{item.Index + 1}";

    private bool CanOpen(SessionItem item)
    {
        if (Run.IsExam || item.Index == Run.Index)
        {
            return true;
        }

        // Practice goes in order, so of its pending questions, only the first can be opened.
        return !IsPending(item) || item == Session.Items.First(IsPending);
    }

    /// <summary>Once an exam's last question is answered, the next step is the first one that was skipped.</summary>
    private SessionItem? FindSkipped()
    {
        var isLastAnswered = Run.Index >= Run.Length - 1 && Run.Item.Answer is not null;
        if (!Run.IsExam || !isLastAnswered)
        {
            return null;
        }

        return Session.Items.FirstOrDefault(item => item is { Answer: null, CanBeAnswered: true });
    }

    private string GetState(SessionItem item)
    {
        if (Run.IsExam)
        {
            return item.Answer is null ? "unanswered" : "answered";
        }

        return AnswerVerdict.GetLabel(item);
    }

    private string GetLabel(SessionItem item)
    {
        var label = $"{SessionText.FormatNumber(Session, item.Index)}, {GetState(item)}";
        return item.IsFlagged ? $"{label}, flagged" : label;
    }
}
