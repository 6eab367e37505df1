namespace Interview.Data.Hiring;

/// <summary>Whether a command on a team's data succeeded, or why it was refused.</summary>
public enum TeamOutcome
{
    /// <summary>The target doesn't exist. As the default, it's also what unauthorized callers get.</summary>
    NotFound,

    /// <summary>The change is committed, or was already in effect.</summary>
    Succeeded,

    /// <summary>The team withdrew the invitation.</summary>
    Withdrawn,

    /// <summary>The candidate withdrew by deleting their data.</summary>
    DataDeleted,

    /// <summary>The assessment hasn't opened, or the deadline to start has passed.</summary>
    NotOpen,

    /// <summary>The public link has reached its limit of candidates.</summary>
    Full,

    /// <summary>The candidate hasn't started.</summary>
    NotStarted,

    /// <summary>The candidate has already started.</summary>
    AlreadyStarted,

    /// <summary>The attempt is still running.</summary>
    StillRunning,

    /// <summary>The attempt has ended.</summary>
    AlreadyFinished,

    /// <summary>The team has already advanced or declined the candidate.</summary>
    AlreadyDecided,

    /// <summary>The name or the email address isn't valid.</summary>
    InvalidPerson,

    /// <summary>The number of minutes is out of range, or isn't on offer.</summary>
    InvalidMinutes,

    /// <summary>The deadline is in the past, or outside the assessment's window.</summary>
    InvalidDeadline,

    /// <summary>An invited person would have less time to start, which a member has to confirm.</summary>
    ShortensDeadline,

    /// <summary>A value isn't one of the available options.</summary>
    InvalidChoice,

    /// <summary>The target changed after the member loaded it.</summary>
    EditConflict,

    /// <summary>The team's name is empty, is too long, or contains a link.</summary>
    InvalidTeamName,

    /// <summary>The user owns the maximum number of teams.</summary>
    TooManyTeams,

    /// <summary>The team would be left without an owner.</summary>
    LastOwner,

    /// <summary>The member hasn't signed in with that provider and domain.</summary>
    UnverifiedDomain,

    /// <summary>The set's title is empty or too long.</summary>
    InvalidTitle,

    /// <summary>The set's draft fails validation.</summary>
    SetHasErrors,

    /// <summary>A question's ID is malformed or repeated.</summary>
    InvalidQuestionId,

    /// <summary>A coding exercise failed the judge's validation.</summary>
    InvalidExercise,

    /// <summary>The team would exceed its limit of questions.</summary>
    TooManyQuestions,

    /// <summary>The team requires a second member's approval.</summary>
    ApprovalRequired,

    /// <summary>The member wrote the text that they tried to approve.</summary>
    SelfApproval,

    /// <summary>The workflow doesn't allow the step in this state or for this role.</summary>
    StepNotAllowed,

    /// <summary>The comment is empty.</summary>
    CommentRequired,

    /// <summary>The comment exceeds its maximum length.</summary>
    CommentTooLong,

    /// <summary>The assessment's terms fail validation.</summary>
    InvalidTerms,

    /// <summary>The rules can't change, because a candidate has started.</summary>
    RulesLocked,

    /// <summary>The public link's candidate limit is out of range.</summary>
    InvalidCandidateLimit,

    /// <summary>The assessment already has a public link, which a new one would turn off.</summary>
    PublicLinkExists,

    /// <summary>The attempt has reached its limit of focus and paste events.</summary>
    TooMuchEvidence,

    /// <summary>The address isn't the member's own confirmed one.</summary>
    UnconfirmedEmail,

    /// <summary>The daily limit of sample emails is reached.</summary>
    TooManySamples,

    /// <summary>The letter has no decision, or its message is empty, too long, or contains a link.</summary>
    InvalidMessage,

    /// <summary>The emails would exceed the daily limit for decisions.</summary>
    TooManyDecisionEmails,

    /// <summary>The estimate is out of range.</summary>
    InvalidEstimate,

    /// <summary>The member's estimates are complete, so they already count.</summary>
    EstimatesComplete,

    /// <summary>The passing score is out of range.</summary>
    InvalidPassingScore,

    /// <summary>The answer doesn't need a grade from this member.</summary>
    GradeNotNeeded,

    /// <summary>The grades don't match the answers and their rubrics.</summary>
    InvalidGrades,

    /// <summary>The review or survey can be submitted only once.</summary>
    AlreadySubmitted,

    /// <summary>No candidates are selected, or more than a page of them.</summary>
    InvalidSelection,

    /// <summary>The decision's reason is empty or too long.</summary>
    InvalidDecisionReason,

    /// <summary>The correction's reason is empty or too long.</summary>
    InvalidCorrectionReason,

    /// <summary>The correction changes nothing, or doesn't fit the question.</summary>
    InvalidCorrection,

    /// <summary>The correction to undo isn't the question's latest.</summary>
    NotLatestCorrection,

    /// <summary>The interviewer's notes exceed their maximum length.</summary>
    NotesTooLong,

    /// <summary>The set has no version yet, and the member can't publish one.</summary>
    SetNotPublished,

    /// <summary>A candidate's name is empty, too long, or not plain text.</summary>
    InvalidCandidateName,

    /// <summary>The candidate already has an interview with the set.</summary>
    AlreadyInterviewed,

    /// <summary>The panel is empty, or has someone who isn't a member.</summary>
    InvalidPanel,

    /// <summary>The member isn't on the interview's panel.</summary>
    NotOnPanel,

    /// <summary>The interview was canceled.</summary>
    InterviewCanceled,

    /// <summary>The interview still needs a scorecard.</summary>
    InterviewUnfinished,

    /// <summary>The member has to grade the candidate's test first.</summary>
    GradesRequired,

    /// <summary>The member has to submit their scorecard for the candidate first.</summary>
    ScorecardRequired,

    /// <summary>The share link's lifetime is out of range.</summary>
    InvalidLifetime,

    /// <summary>The API key's name is empty or too long.</summary>
    InvalidKeyName,

    /// <summary>The API key has no scopes, or unknown ones.</summary>
    InvalidScopes,

    /// <summary>The team has the maximum number of API keys.</summary>
    TooManyKeys,

    /// <summary>The webhook's URL is malformed or too long.</summary>
    InvalidUrl,

    /// <summary>The team has the maximum number of webhook endpoints.</summary>
    TooManyWebhooks,

    /// <summary>The set is archived, so it takes no new candidates.</summary>
    SetArchived,

    /// <summary>The set has a test or an interview.</summary>
    SetInUse,

    /// <summary>The question has an unfinished edit, which the change would overwrite.</summary>
    QuestionIncomplete,

    /// <summary>A candidate has started, or a member has changed the test, since the update.</summary>
    UpdateInUse,
}

/// <summary>The value that a command on a team's data produced, or the reason why it was refused.</summary>
/// <param name="Outcome">Whether it succeeded.</param>
/// <param name="Value">The value, or the default after a refusal.</param>
public readonly record struct TeamResult<T>(TeamOutcome Outcome, T? Value)
{
    public bool Succeeded => Outcome == TeamOutcome.Succeeded;

    public static implicit operator TeamResult<T>(T value) => new(TeamOutcome.Succeeded, value);

    public static implicit operator TeamResult<T>(TeamOutcome refusal) => new(refusal, default);

    /// <summary>Converts the value, and keeps a refusal as it is.</summary>
    public TeamResult<TOther> Map<TOther>(Func<T, TOther> convert) =>
        new(Outcome, Succeeded ? convert(Value!) : default);
}
