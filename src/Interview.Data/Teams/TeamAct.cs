namespace Interview.Data.Teams;

/// <summary>What members do that the audit log keeps.</summary>
public enum TeamAct
{
    /// <summary>Created the organization.</summary>
    CreatedOrganization,

    /// <summary>Renamed the organization.</summary>
    RenamedOrganization,

    /// <summary>Made a link for a new member.</summary>
    InvitedMember,

    /// <summary>Withdrew a link for a new member.</summary>
    WithdrewInvitation,

    /// <summary>Became a member.</summary>
    Joined,

    /// <summary>Gave a member another role.</summary>
    ChangedRole,

    /// <summary>Removed a member, or left.</summary>
    RemovedMember,

    /// <summary>Said which assessments a viewer sees.</summary>
    GaveAssessments,

    /// <summary>Downloaded results, a table, a question set, or the log.</summary>
    Downloaded,

    /// <summary>Downloaded a candidate's file.</summary>
    DownloadedFile,

    /// <summary>Deleted the candidates of an assessment on its date. No member does that.</summary>
    DeletedOnDate,

    /// <summary>Connected an applicant tracking system.</summary>
    ConnectedTracker,

    /// <summary>Let an applicant tracking system follow a candidate.</summary>
    TrackedCandidate,

    /// <summary>Published a question of the organization, as a second person.</summary>
    PublishedItem,

    /// <summary>Retired a question of the organization.</summary>
    RetiredItem,

    /// <summary>Published a version of a question set.</summary>
    PublishedSet,

    /// <summary>Set up an assessment.</summary>
    CreatedAssessment,

    /// <summary>Changed the terms of an assessment.</summary>
    ChangedAssessment,

    /// <summary>Opened or closed the link by which anybody can take part.</summary>
    ChangedPublicLink,

    /// <summary>Invited candidates.</summary>
    InvitedCandidates,

    /// <summary>Gave a candidate a new link.</summary>
    RenewedInvitation,

    /// <summary>Changed how much extra time a candidate has.</summary>
    SetExtraTime,

    /// <summary>Withdrew a candidate's invitation.</summary>
    WithdrewCandidate,

    /// <summary>Marked a candidate's answers.</summary>
    MarkedAnswers,

    /// <summary>Changed their own mark of an answer.</summary>
    ChangedMark,

    /// <summary>Became one of those who mark an assessment.</summary>
    StartedMarking,

    /// <summary>Asked another member to mark an assessment.</summary>
    AskedMarker,

    /// <summary>Said that they won't mark an assessment, and so sees all marks.</summary>
    StoppedMarking,

    /// <summary>Said how many marks an answer needs.</summary>
    SetReviewers,

    /// <summary>Finished or changed their estimates for the line.</summary>
    Estimated,

    /// <summary>Typed or cleared the passing score.</summary>
    SetPassingScore,

    /// <summary>Left a question out of all scores.</summary>
    LeftOutQuestion,

    /// <summary>Added an interview to a candidate's report.</summary>
    AddedInterview,

    /// <summary>Decided about a candidate.</summary>
    DecidedCandidate,

    /// <summary>Marked all answers to a question by its corrected text.</summary>
    CorrectedQuestion,

    /// <summary>Deleted what is known about a candidate.</summary>
    DeletedCandidate,

    /// <summary>Made a link to the results of an assessment.</summary>
    SharedReport,

    /// <summary>Withdrew a link to the results of an assessment.</summary>
    WithdrewReport,

    /// <summary>Created a key for another program.</summary>
    CreatedKey,

    /// <summary>Withdrew a key.</summary>
    WithdrewKey,

    /// <summary>Added an address that is told of events.</summary>
    AddedWebhook,

    /// <summary>Removed such an address.</summary>
    RemovedWebhook,

    /// <summary>As a candidate, asked the organization to delete their data.</summary>
    AskedForDeletion,

    /// <summary>Brought in a question set with its questions as files.</summary>
    ImportedSet,

    /// <summary>Let those join who sign in with an address of a company.</summary>
    SetJoinRule,

    /// <summary>Let them join no more.</summary>
    RemovedJoinRule,

    /// <summary>Emailed links to candidates.</summary>
    EmailedInvitations,

    /// <summary>Emailed an invitation to themselves, to see it.</summary>
    EmailedSample,

    /// <summary>Emailed decisions to candidates.</summary>
    EmailedDecisions,

    /// <summary>Told a candidate the decision, on their page.</summary>
    SentDecision,

    /// <summary>Changed an invitation's deadline.</summary>
    SetDeadline,

    /// <summary>As a candidate, withdrew by deleting their data.</summary>
    WithdrewApplication,

    /// <summary>Added time to a running attempt.</summary>
    ExtendedAttempt,

    /// <summary>Reopened a finished attempt, or canceled that.</summary>
    ReopenedAttempt,

    /// <summary>As a candidate, continued a reopened attempt.</summary>
    ResumedAttempt,

    /// <summary>The app gave a candidate back the time that an outage took.</summary>
    CompensatedForOutage,

    /// <summary>As a candidate, chose extra time.</summary>
    ChoseExtraTime,

    /// <summary>Said whether a second person has to approve question sets.</summary>
    ChangedSetReviews,

    /// <summary>Kept something whose maker has left, or could no longer make it.</summary>
    KeptLeftover,

    /// <summary>Took back the last correction of a question.</summary>
    UndidCorrection,

    /// <summary>Turned approval of questions and question sets on or off.</summary>
    ChangedApproval,

    /// <summary>Published all questions that were waiting for approval.</summary>
    PublishedWaitingItems,

    /// <summary>An operator restored a backup. The detail is "unknown" if its losses couldn't be listed.</summary>
    RestoredBackup,

    /// <summary>A restore lost a candidate. The detail is "started" if it also lost their attempt.</summary>
    LostInvitation,

    /// <summary>A restore lost a candidate's attempt, and withdrew their invitation.</summary>
    LostAttempt,

    /// <summary>A restore lost the latest answers of an attempt.</summary>
    LostAnswers,

    /// <summary>A restore undid an action. The detail has that action's name, a colon, and its own detail.</summary>
    LostChange,
}
