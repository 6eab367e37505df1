using Interview.Questions;
using Interview.Web.Hiring.Sets.Importing;
using Interview.Web.Hiring.TeamQuestions.Editing;

namespace Interview.Web.Hiring.Sets.Adding;

/// <summary>What a member has picked, written, and pasted. Closing the dialog keeps it.</summary>
public sealed class AddDraft
{
    internal AddDialogTab Tab { get; set; }

    internal bool IsOpen { get; set; }

    internal List<Question> Picked { get; } = [];

    internal QuestionDraft Written { get; set; } = new("");

    internal ImportDraft Pasted { get; } = new();

    /// <summary>Whether the member is about to write a new question, so that its prompt should get the focus.</summary>
    internal bool StartsWriting => Tab == AddDialogTab.Write && Written.IsEmpty;
}

/// <summary>The tabs in order. URLs use their names.</summary>
internal enum AddDialogTab
{
    Bank,
    Write,
    Paste,
}
