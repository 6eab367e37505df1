namespace Interview.Mocks.Rounds;

/// <summary>What can happen in a mock interview.</summary>
public enum MockEventKind
{
    /// <summary>The clock starts. The text is the grading version, which was empty up to data format 3.</summary>
    Started,

    /// <summary>The clock stops for a while.</summary>
    Paused,

    /// <summary>The clock goes on.</summary>
    Resumed,

    /// <summary>The interview is over.</summary>
    Ended,

    /// <summary>A stage begins; the text is its place, from 0.</summary>
    Stage,

    /// <summary>Words that were typed.</summary>
    Said,

    /// <summary>The interviewer asks a question of the file; the text is its <see cref="MockPlace"/>.</summary>
    Asked,

    /// <summary>The interviewer answers a question of the file; the text is its <see cref="MockPlace"/>.</summary>
    Answered,

    /// <summary>What the candidate expects of a run: its <see cref="MockPlace"/>, a space, and their words.</summary>
    Predicted,

    /// <summary>A claim about one's own design, and what a search for a run that breaks it has found.</summary>
    Claimed,

    /// <summary>
    /// The candidate's fix for a curveball: its <see cref="MockPlace"/>, the word <c>option</c>, and the option's index
    /// or -1. Up to data format 3, the place was followed by the scenario with the new settings.
    /// </summary>
    Repaired,

    /// <summary>
    /// A point of the rubric: its <see cref="MockPlace"/>, a space, and <c>met</c>, <c>missed</c> or <c>open</c>. The
    /// candidate's words that the mark rests on may follow.
    /// </summary>
    Marked,

    /// <summary>The two go on with their roles swapped; the text is the id of the next interview.</summary>
    Swapped,

    /// <summary>The candidate's code was judged; the text is the attempt as JSON.</summary>
    Judged,

    /// <summary>
    /// A line of the app as the interviewer: why it says it, in one word, then a space and the words.
    /// </summary>
    Remarked,

    /// <summary>
    /// A step in the review of an interview alone that is over: a word, and what belongs to it. The word
    /// <c>result</c> has the verdict as it stands.
    /// </summary>
    Reviewed,
}
