namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>The purposes of an interviewer's line, by their stored names. Their order defines three groups.</summary>
internal enum OldCueKind
{
    // Asides, which leave an open question open.
    Talk,
    Wait,
    Answer,
    Offer,
    Pass,
    Hint,
    Time,
    EmptyBoard,
    RunOffer,
    DesignRun,
    Suppose,
    Repeated,
    Remark,
    Assistant,
    Shared,
    Quiet,
    Over,

    // Lines that close a question.
    Open,
    Stage,
    Ack,
    GoOn,
    LetGo,
    Predicted,
    Holds,
    Way,

    // Questions.
    Dive,
    Easier,
    Harder,
    Cost,
    Point,
    LastPoint,
    Flag,
    Number,
    Board,
    Then,
    Probe,
    Change,
    Curveball,
    Predict,
    Run,
    ChooseFix,
    Price,
    Worry,
    Remedy,
}
