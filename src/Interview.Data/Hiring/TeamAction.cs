namespace Interview.Data.Hiring;

/// <summary>The actions recorded in a team's audit log.</summary>
public enum TeamAction
{
    /// <summary>Created the team.</summary>
    CreatedOrganization,

    /// <summary>Renamed the team.</summary>
    RenamedOrganization,

    /// <summary>Created a member invitation.</summary>
    InvitedMember,

    /// <summary>Revoked a member invitation.</summary>
    WithdrewInvitation,

    /// <summary>Became a member.</summary>
    Joined,

    /// <summary>Gave a member another role.</summary>
    ChangedRole,

    /// <summary>Removed a member, or left.</summary>
    RemovedMember,

    /// <summary>Set which assessments a viewer can see.</summary>
    GaveAssessments,

    /// <summary>Downloaded results, a table, a question set, or the log.</summary>
    Downloaded,

    /// <summary>Downloaded a candidate's file.</summary>
    DownloadedFile,

    /// <summary>The app deleted an assessment's candidates at the end of the retention period.</summary>
    DeletedOnDate,

    /// <summary>Connected an applicant tracking system.</summary>
    ConnectedTracker,

    /// <summary>Linked a candidate to an applicant tracking system.</summary>
    TrackedCandidate,

    /// <summary>Published one of the team's questions.</summary>
    PublishedItem,

    /// <summary>Retired a question of the team.</summary>
    RetiredItem,

    /// <summary>Published a version of a question set.</summary>
    PublishedSet,

    /// <summary>Set up an assessment.</summary>
    CreatedAssessment,

    /// <summary>Changed the terms of an assessment.</summary>
    ChangedAssessment,

    /// <summary>Created or revoked an assessment's public link.</summary>
    ChangedPublicLink,

    /// <summary>Invited candidates.</summary>
    InvitedCandidates,

    /// <summary>Gave a candidate a new link.</summary>
    RenewedInvitation,

    /// <summary>Changed how much extra time a candidate has.</summary>
    SetExtraTime,

    /// <summary>Withdrew a candidate's invitation.</summary>
    WithdrewCandidate,

    /// <summary>Graded a candidate's answers.</summary>
    MarkedAnswers,

    /// <summary>Changed their own grade for an answer.</summary>
    ChangedMark,

    /// <summary>Became a grader for an assessment.</summary>
    StartedMarking,

    /// <summary>Asked another member to grade an assessment.</summary>
    AskedMarker,

    /// <summary>Opted out of grading an assessment, which reveals all grades to them.</summary>
    StoppedMarking,

    /// <summary>Set the number of grades that each answer needs.</summary>
    SetReviewers,

    /// <summary>Completed or changed their estimates for the passing score.</summary>
    Estimated,

    /// <summary>Typed or cleared the passing score.</summary>
    SetPassingScore,

    /// <summary>Left a question out of all scores.</summary>
    LeftOutQuestion,

    /// <summary>Added an interview to a candidate's report.</summary>
    AddedInterview,

    /// <summary>Decided about a candidate.</summary>
    DecidedCandidate,

    /// <summary>Regraded all answers to a question against its corrected version.</summary>
    CorrectedQuestion,

    /// <summary>Deleted a candidate's data.</summary>
    DeletedCandidate,

    /// <summary>Made a link to the results of an assessment.</summary>
    SharedReport,

    /// <summary>Withdrew a link to the results of an assessment.</summary>
    WithdrewReport,

    /// <summary>Created an API key.</summary>
    CreatedKey,

    /// <summary>Revoked an API key.</summary>
    WithdrewKey,

    /// <summary>Added a webhook endpoint.</summary>
    AddedWebhook,

    /// <summary>Removed a webhook endpoint.</summary>
    RemovedWebhook,

    /// <summary>As a candidate, asked the team to delete their data.</summary>
    AskedForDeletion,

    /// <summary>Imported a question set and its questions from files.</summary>
    ImportedSet,

    /// <summary>Set a rule that lets users join with a company sign-in.</summary>
    SetJoinRule,

    /// <summary>Removed a company sign-in join rule.</summary>
    RemovedJoinRule,

    /// <summary>Emailed links to candidates.</summary>
    EmailedInvitations,

    /// <summary>Emailed themselves a sample invitation.</summary>
    EmailedSample,

    /// <summary>Emailed decisions to candidates.</summary>
    EmailedDecisions,

    /// <summary>Posted the decision on a candidate's page.</summary>
    SentDecision,

    /// <summary>Decided on an interview. The detail is its set's title.</summary>
    DecidedInterview,

    /// <summary>Sent a candidate the decision on an interview. The detail is its set's title.</summary>
    SentInterviewDecision,

    /// <summary>A member copied the message about a decision, to send it themselves.</summary>
    CopiedDecision,

    /// <summary>A member chose not to tell a candidate a decision from here.</summary>
    DismissedDecision,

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

    /// <summary>Turned approval of question sets on or off.</summary>
    ChangedSetReviews,

    /// <summary>Kept a key, link, webhook, or rule whose creator left or lost the right to create it.</summary>
    KeptLeftover,

    /// <summary>Undid a question's latest correction.</summary>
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

    /// <summary>Submitted a scorecard for a live interview.</summary>
    SubmittedScorecard,

    /// <summary>Undid an import of questions. The detail is how many it had added or updated.</summary>
    UndidImport,

    /// <summary>Changed their own scorecard.</summary>
    AmendedScorecard,

    /// <summary>Changed who scores a live interview.</summary>
    ChangedPanel,

    /// <summary>Ended a live interview.</summary>
    EndedInterview,

    /// <summary>Showed the candidate something after a live interview had ended.</summary>
    ResumedInterview,

    /// <summary>Canceled a live interview.</summary>
    CanceledInterview,

    /// <summary>Replaced the candidate's link to a live interview.</summary>
    ReplacedInterviewLink,

    /// <summary>Corrected a candidate's name.</summary>
    RenamedCandidate,

    /// <summary>Corrected a candidate's email address.</summary>
    CorrectedEmail,

    /// <summary>Merged two candidates into one.</summary>
    MergedCandidates,

    /// <summary>Archived a question set.</summary>
    ArchivedSet,

    /// <summary>Took a question set out of the archive.</summary>
    RestoredSet,

    /// <summary>Deleted an unused question set.</summary>
    DeletedSet,

    /// <summary>Gave a set's edits to an open test. The detail is the name of their effect on results.</summary>
    UpdatedTest,

    /// <summary>Undid the update of a test.</summary>
    UndidTestUpdate,
}
