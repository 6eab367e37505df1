namespace Interview.Mocks.Conversation;

/// <summary>
/// The purpose of an interviewer's line. The member names are persisted, and their order defines three groups.
/// </summary>
public enum CueKind
{
    // Asides, which leave an open question open.

    /// <summary>Words without a rule behind them, such as a partner's.</summary>
    Talk,

    /// <summary>Answers some intents.</summary>
    Answer,

    /// <summary>Says that a stage's time is over.</summary>
    Time,

    /// <summary>Offers to run the drawing.</summary>
    RunOffer,

    /// <summary>Gives the result of running the drawing, whose hash is the subject. A failure adds a second.</summary>
    DesignRun,

    /// <summary>Says that the session is over.</summary>
    Over,

    // Lines that close a question.

    /// <summary>Gives the task.</summary>
    Open,

    /// <summary>Begins a stage.</summary>
    Stage,

    // Questions.

    /// <summary>Begins a deep dive.</summary>
    Dive,

    /// <summary>Asks a dive's harder question.</summary>
    Harder,

    /// <summary>Asks what the answer to that costs, and who runs it.</summary>
    Cost,

    /// <summary>Asks about an open point of the rubric.</summary>
    Point,

    /// <summary>Asks what the candidate changes after a failed run of their drawing.</summary>
    Change,

    /// <summary>Throws a drill.</summary>
    Curveball,

    /// <summary>Shows its run, and asks for a fix.</summary>
    Run,

    /// <summary>Asks what the fix costs.</summary>
    Price,

    /// <summary>Asks what worries the candidate most.</summary>
    Worry,

    /// <summary>Asks what they would do about that.</summary>
    Remedy,
}
