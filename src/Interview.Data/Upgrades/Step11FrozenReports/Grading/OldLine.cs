using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>One line of a session's conversation.</summary>
/// <param name="Event">The underlying event.</param>
/// <param name="At">The elapsed time on the session's clock.</param>
/// <param name="Stage">The stage's index.</param>
/// <param name="Words">The text, or empty for a silent cue or a fix submitted through the form.</param>
/// <param name="Cue">Why the interviewer said it; null for the candidate's lines.</param>
internal sealed record OldLine(StoredMockEvent Event, TimeSpan At, int Stage, string Words, OldCue? Cue)
{
    /// <summary>The event number, used in links to the line.</summary>
    public int Number => Event.Number;

    public bool IsCandidates => Cue is null;

    /// <summary>The deep dive in which it was said, from 0; null outside of one.</summary>
    public int? Dive { get; init; }

    /// <summary>The interviewer's question that was open when it was said.</summary>
    public OldLine? RepliesTo { get; init; }

    /// <summary>Whether the interviewer interpreted the line as a question.</summary>
    public bool IsQuestion { get; init; }

    /// <summary>Whether the line was handled as a remark or an unrecognized question, and so answers nothing.</summary>
    public bool IsRemark { get; init; }

    /// <summary>The line's statements, excluding any questions that it asks.</summary>
    public Utterance Stated => field ??= new(this switch
    {
        { IsRemark: true } => "",
        { IsQuestion: true } => GetTextAroundQuestions(new Utterance(Words)),
        _ => Words,
    });

    private static string GetTextAroundQuestions(Utterance message)
    {
        if (!message.Sentences.Any(sentence => sentence.IsQuestion))
        {
            return "";
        }

        return string.Join(
            ' ', message.Sentences.Where(utterance => !utterance.IsQuestion).Select(utterance => utterance.Text));
    }
}
