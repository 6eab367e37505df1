using Interview.Data.Sessions;
using Interview.Web.Library.Answering;

namespace Interview.Web.Study.Quizzes;

/// <content>The features of practice mode: questions chosen one at a time, hints, and further tries.</content>
public sealed partial class QuizRun
{
    private bool _isComparing;

    /// <summary>The comma-separated indexes of the rubric points that the learner has checked.</summary>
    public string CheckedPoints { get; private set; } =
        new QuestionCardState(session.Items[session.Position]).CheckedPoints;

    /// <summary>Chooses and asks the next question of the session.</summary>
    public Func<Session, Task<bool>> AskNext { get; init; } = _ => Task.FromResult(false);

    /// <summary>Gives a hint.</summary>
    internal Task TakeHint(int index) => Enqueue(index, async () =>
    {
        if (!Card.HasHint)
        {
            await ReloadAndShow();
            return;
        }

        var result = await _retries.Run(() => practice.RecordHint(user, Session.Id, index));
        if (result is Done)
        {
            Replace(Item with { Hints = Item.Hints + 1 });
            Draft = Card.DeselectRuledOut(Draft);
            Notice = null;
        }
        else
        {
            await ReloadAndShow();
        }
    });

    /// <summary>Reveals the answer, after which the question accepts no more tries.</summary>
    internal Task ShowAnswer(int index) => Enqueue(index, async () =>
    {
        var result = await _retries.Run(() => practice.Reveal(user, Session.Id, Item));
        if (result is RevealedItem { Copy: { } revealed })
        {
            Replace(revealed);
            Show(index);
        }
        else
        {
            await ReloadAndShow();
        }
    });

    /// <summary>Checks or unchecks a point that the learner finds in their own text.</summary>
    internal Task ToggleRubricPoint(int index, int position) => Enqueue(index, () =>
    {
        CheckedPoints = OptionPositions.Toggle(CheckedPoints, position);
        return Task.CompletedTask;
    });

    internal void DismissNotice() => Notice = null;

    private async Task CheckAnswer(string? selection)
    {
        if (selection is not null && Card.IsSelectedInBrowser)
        {
            // A hint may have been on its way when the form was sent.
            Draft = Card.DeselectRuledOut(selection);
        }

        Notice = Try.Validate();
        _isComparing |= Notice == QuizNotice.ConfirmPoints;
        if (Notice is null)
        {
            await Save();
        }
    }

    /// <summary>
    /// Returns whether there's a next item. In adaptive practice, this chooses the next question.
    /// </summary>
    private async Task<bool> PrepareNextItem()
    {
        if (IsLast)
        {
            return false;
        }

        var nextIndex = Index + 1;
        if (nextIndex == Session.Items.Length)
        {
            await _retries.Run(() => AskNext(Session));
            await LoadSession();
        }

        return nextIndex < Session.Items.Length;
    }
}
