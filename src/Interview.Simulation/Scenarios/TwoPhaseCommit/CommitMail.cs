namespace Interview.Simulation.Scenarios.TwoPhaseCommit;

/// <summary>The message in flight between the coordinator and a participant.</summary>
internal enum CommitMail
{
    /// <summary>No message has been sent.</summary>
    None,

    /// <summary>The coordinator's vote request.</summary>
    Question,

    /// <summary>The participant's vote.</summary>
    Vote,

    /// <summary>No message is in flight, and the participant has already voted or learned the decision.</summary>
    Answered,

    /// <summary>The coordinator's decision.</summary>
    Decision,
}
