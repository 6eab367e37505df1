using Interview.Data.Sessions;
using Interview.Web.Library.Answering;
using Interview.Web.Shared.Drafts;

namespace Interview.Web.Study.Quizzes;

/// <content>Typed answers, which the page saves without the circuit. It then notifies the circuit.</content>
public sealed partial class QuizRun
{
    private (int Index, string? Text) _lastWarning;

    /// <summary>The version number of the draft that the field was initialized with.</summary>
    public int DraftNumber { get; private set; } = session.Items[session.Position].Draft?.Number ?? 0;

    /// <summary>Whether the item's answer is typed, and can still change.</summary>
    public bool IsTyping => TypedAnswers.IsTyped(Item.Question) && !IsRevealed;

    /// <summary>Whether this is a typed exam question, whose current text counts as the answer.</summary>
    private bool IsTypingExam => IsExam && IsTyping;

    /// <summary>
    /// Loads what the page has saved. Leaves the field alone, because the learner may have typed more.
    /// </summary>
    internal Task SyncTypedAnswer() => Enqueue(async () =>
    {
        if (IsExam)
        {
            await SaveConfidenceAndTime();
        }
    });

    /// <summary>Loads the text that the page saved for an item, or null if nothing has been typed.</summary>
    internal async Task<string?> LoadSavedText(int index)
    {
        await Enqueue(LoadSession);
        return Session.Items[index].Draft?.Text;
    }

    /// <summary>
    /// If the session is running again, submits text that arrived late as an answer, because its field shows it as
    /// saved.
    /// </summary>
    internal Task CountLateText() => Enqueue(async () =>
    {
        foreach (var item in Session.Items.Where(item => item.Uncounted?.Late is not null))
        {
            if (IsFinished)
            {
                return;
            }

            var reader = DraftEndpoints.CreateReader(item.Draft!.Text);
            await _retries.Run(() => typed.Write(user, Session.Id, item.Index, item.Draft, reader));
            await ReloadAndShow();
        }
    });

    private async Task SaveConfidenceAndTime()
    {
        if (IsTypingExam)
        {
            var took = time.GetElapsedTime(_shownAt);
            var now = time.GetTimestamp();
            var result = await _retries.Run(() => typed.Annotate(user, Session.Id, Index, Confidence, took));
            if (result is Done)
            {
                _shownAt = now;
            }
        }

        await LoadSession();
        if (IsTypingExam)
        {
            Notice = QuizNotice.FindUnreadableText(Item);
        }
    }

    /// <summary>Returns true, with a notice, the first time that the learner leaves a text we can't read.</summary>
    private async Task<bool> WarnOfUnreadableText()
    {
        if (!IsTypingExam)
        {
            return false;
        }

        await LoadSession();
        var current = (Index, Item.Draft?.Text);
        if (QuizNotice.FindUnreadableText(Item) is not { } notice || current == _lastWarning)
        {
            return false;
        }

        _lastWarning = current;
        Notice = QuizNotice.CreateWarning($"{notice.Text} Or press again to move on.");
        return true;
    }
}
