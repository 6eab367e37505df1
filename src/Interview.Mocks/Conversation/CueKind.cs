namespace Interview.Mocks.Conversation;

/// <summary>
/// The purpose of an interviewer's line. The member names are persisted, and their order defines three groups.
/// Many occur only in stored solo conversations, from data format 6 or earlier.
/// </summary>
internal enum CueKind
{
    // Asides, which leave an open question open.

    /// <summary>Words without a rule behind them, such as a partner's.</summary>
    Talk,

    /// <summary>Records that a message was processed, without replying.</summary>
    Wait,

    /// <summary>Answers some intents.</summary>
    Answer,

    /// <summary>Asks which of some intents is meant.</summary>
    Offer,

    /// <summary>Has no answer, and hands the decision back.</summary>
    Pass,

    /// <summary>Suggests an intent to ask about.</summary>
    Hint,

    /// <summary>Says that a stage's time is over.</summary>
    Time,

    /// <summary>Asks for a drawing.</summary>
    EmptyBoard,

    /// <summary>Offers to run the drawing.</summary>
    RunOffer,

    /// <summary>Gives the result of running the drawing, whose hash is the subject. A failure adds a second.</summary>
    DesignRun,

    /// <summary>Relates the next drill to the candidate's design.</summary>
    Suppose,

    /// <summary>Says that the candidate has had this interview, or the next drill, before.</summary>
    Repeated,

    /// <summary>Replies to a message that isn't an answer, such as a request for a moment or a hint.</summary>
    Remark,

    /// <summary>Hands the round to the candidate's own assistant. The subjects are its drills.</summary>
    Assistant,

    /// <summary>Records that the candidate asked for their notes and drawing as text, for that assistant.</summary>
    Shared,

    /// <summary>Breaks a long silence.</summary>
    Quiet,

    /// <summary>Says that the round is over.</summary>
    Over,

    // Lines that close a question.

    /// <summary>Gives the task.</summary>
    Open,

    /// <summary>Begins a stage.</summary>
    Stage,

    /// <summary>Acknowledges an answer.</summary>
    Ack,

    /// <summary>Ends a subject, before the next one.</summary>
    GoOn,

    /// <summary>Stops objecting to something that the candidate sticks to.</summary>
    LetGo,

    /// <summary>Records a prediction. The second number is its option, and is missing for "I don't know".</summary>
    Predicted,

    /// <summary>Up to data format 3, accepted a typed fix. A second number names the fix that ran.</summary>
    Holds,

    /// <summary>Describes a fix, if the script has no options to choose from.</summary>
    Way,

    // Questions.

    /// <summary>Begins a deep dive.</summary>
    Dive,

    /// <summary>Asks a dive's easier question.</summary>
    Easier,

    /// <summary>Asks a dive's harder question.</summary>
    Harder,

    /// <summary>Asks what the answer to that costs, and who runs it.</summary>
    Cost,

    /// <summary>Asks about an open point of the rubric.</summary>
    Point,

    /// <summary>Asks about an open rubric point before the next stage begins.</summary>
    LastPoint,

    /// <summary>Objects to a red flag.</summary>
    Flag,

    /// <summary>Asks about an estimate that is far off.</summary>
    Number,

    /// <summary>Asks about the drawing, by a rule.</summary>
    Board,

    /// <summary>Asks a whiteboard rule's follow-up question.</summary>
    Then,

    /// <summary>Asks something that no script has.</summary>
    Probe,

    /// <summary>Asks what the candidate changes after a failed run of their drawing.</summary>
    Change,

    /// <summary>Throws a drill.</summary>
    Curveball,

    /// <summary>Asks the candidate to choose what its run will show.</summary>
    Predict,

    /// <summary>Shows its run, and asks for a fix.</summary>
    Run,

    /// <summary>Asks which fix is closest to the candidate's.</summary>
    ChooseFix,

    /// <summary>Asks what the fix costs.</summary>
    Price,

    /// <summary>Asks what worries the candidate most.</summary>
    Worry,

    /// <summary>Asks what they would do about that.</summary>
    Remedy,
}
