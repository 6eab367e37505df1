namespace Interview.Mocks.Sessions;

/// <summary>The types of events in a mock interview.</summary>
public enum MockEventKind
{
    /// <summary>The clock starts. The text is the grading version.</summary>
    Started,

    /// <summary>The clock is paused.</summary>
    Paused,

    /// <summary>The clock resumes.</summary>
    Resumed,

    /// <summary>The interview is over.</summary>
    Ended,

    /// <summary>A stage begins. The text is its zero-based index.</summary>
    Stage,

    /// <summary>A participant sent a message.</summary>
    Said,

    /// <summary>The interviewer asks a scripted question. The text is its <see cref="MockPlace"/>.</summary>
    Asked,

    /// <summary>The interviewer answers a scripted question. The text is its <see cref="MockPlace"/>.</summary>
    Answered,

    /// <summary>What the candidate expects of a run: its <see cref="MockPlace"/>, a space, and their words.</summary>
    Predicted,

    /// <summary>The candidate's claim about their design, and the result of searching for a counterexample.</summary>
    Claimed,

    /// <summary>
    /// The candidate's fix for a drill: its <see cref="MockPlace"/>, the word <c>option</c>, and the option's index
    /// or -1.
    /// </summary>
    Repaired,

    /// <summary>
    /// A rubric point is graded. The text is its <see cref="MockPlace"/>, a space, and <c>met</c>, <c>missed</c>, or
    /// <c>open</c>, optionally followed by a supporting quote.
    /// </summary>
    Marked,

    /// <summary>The participants swap roles. The text is the next interview's ID.</summary>
    Swapped,

    /// <summary>The candidate's code was judged; the text is the attempt as JSON.</summary>
    Judged,

    /// <summary>A scripted line. The text is a one-word cue, a space, and the message.</summary>
    Remarked,

    /// <summary>
    /// A part of a finished session's review. The text is a tag and its payload. The <c>result</c> tag holds the
    /// current
    /// outcome.
    /// </summary>
    Reviewed,

    /// <summary>A solo mock's steps are chosen. The text is the plan as JSON.</summary>
    Planned,

    /// <summary>Something happens in one of those steps. The text is JSON.</summary>
    Step,
}
