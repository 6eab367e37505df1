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
}

/// <summary>The tabs in order. URLs use their names.</summary>
internal enum AddDialogTab
{
    Bank,
    Write,
    Paste,
}
