using Interview.Playback.Formatting;

namespace Interview.Data.Hiring;

/// <summary>The reason why a command on a team's data was refused. Its message is for the team's members.</summary>
public closed record TeamRefusal(string Message) : Refusal(Message)
{
    /// <summary>The team withdrew the invitation.</summary>
    public sealed record Withdrawn() : TeamRefusal(
        "This invitation was withdrawn. Give the candidate a new link first.");

    /// <summary>The candidate withdrew by deleting their data.</summary>
    public sealed record DataDeleted() : TeamRefusal("This candidate withdrew by deleting their data.");

    /// <summary>The assessment hasn't opened, or the deadline to start has passed.</summary>
    public sealed record NotOpen() : TeamRefusal("This test isn't open.");

    /// <summary>The public link has reached its limit of candidates.</summary>
    public sealed record Full() : TeamRefusal("This test is full.");

    /// <summary>The candidate hasn't started.</summary>
    public sealed record NotStarted() : TeamRefusal("This candidate hasn't started yet.");

    /// <summary>The candidate has already started.</summary>
    public sealed record AlreadyStarted() : TeamRefusal("This candidate has already started.");

    /// <summary>The attempt is still running.</summary>
    public sealed record StillRunning() : TeamRefusal(
        "This attempt is running. You can add time in the list of invitations.");

    /// <summary>The attempt has ended.</summary>
    public sealed record AlreadyFinished() : TeamRefusal(
        "This attempt has ended. You can reopen it in the candidate's report.");

    /// <summary>The team has already advanced or declined the candidate.</summary>
    public sealed record AlreadyDecided() : TeamRefusal("First change the decision to “Not decided yet”.");

    /// <summary>The name or the email address isn't valid.</summary>
    public sealed record InvalidPerson() : TeamRefusal("Each person needs a valid name and email address.");

    /// <summary>The number of minutes is out of range, or isn't on offer.</summary>
    public sealed record InvalidMinutes(int Max) : TeamRefusal($"Enter 0 to {Max} minutes.");

    /// <summary>The deadline is in the past, or outside the assessment's window.</summary>
    public sealed record InvalidDeadline(DateTimeOffset ClosesAt) : TeamRefusal(
        "The deadline has to be in the future, between the test's opening and closing times.");

    /// <summary>An invited person would have less time to start, which a member has to confirm.</summary>
    public sealed record ShortensDeadline() : TeamRefusal(
        "This would shorten an invited person's deadline. Confirm that first.");

    /// <summary>A value isn't one of the available options.</summary>
    public sealed record InvalidChoice() : TeamRefusal(
        "That option isn't available. Reload the page, and choose again.");

    /// <summary>The target changed after the member loaded it.</summary>
    public sealed record EditConflict() : TeamRefusal("This has changed in the meantime. Read it again, then decide.");

    /// <summary>The team's name is empty, is too long, or contains a link.</summary>
    public sealed record InvalidTeamName(int MaxLength) : TeamRefusal(
        $"Give your team a name of up to {MaxLength} characters, without a link.");

    /// <summary>The user owns the maximum number of teams.</summary>
    public sealed record TooManyTeams(int Max) : TeamRefusal(
        $"You can own up to {Max} teams. Hand one over to a colleague first.");

    /// <summary>The team would be left without an owner.</summary>
    public sealed record LastOwner() : TeamRefusal("A team needs an owner. Make someone else an owner first.");

    /// <summary>The member hasn't signed in with that provider and domain.</summary>
    public sealed record UnverifiedDomain() : TeamRefusal("Sign in with your company account for this domain first.");

    /// <summary>The set's title is empty or too long.</summary>
    public sealed record InvalidTitle(int MaxLength) : TeamRefusal($"Enter a title of up to {MaxLength} characters.");

    /// <summary>The set's draft fails validation.</summary>
    public sealed record SetHasErrors() : TeamRefusal("This question set has errors. Fix them in the editor first.");

    /// <summary>A question's ID is malformed or repeated.</summary>
    public sealed record InvalidQuestionId() : TeamRefusal("Each question needs a valid ID of its own.");

    /// <summary>A coding exercise failed the judge's validation.</summary>
    public sealed record InvalidExercise() : TeamRefusal("A coding exercise didn't pass its checks.");

    /// <summary>The team would exceed its limit of questions.</summary>
    public sealed record TooManyQuestions(int Max) : TeamRefusal(
        $"A team can have up to {Numbers.FormatCount(Max)} questions.");

    /// <summary>The team requires a second member's approval.</summary>
    public sealed record ApprovalRequired() : TeamRefusal("A second person on your team has to approve this first.");

    /// <summary>The member wrote the text that they tried to approve.</summary>
    public sealed record SelfApproval() : TeamRefusal("You can't approve your own work. Ask a colleague to review it.");

    /// <summary>The workflow doesn't allow the step in this state or for this role.</summary>
    public sealed record StepNotAllowed() : TeamRefusal(
        "That step is no longer available to you. Reload the page to see the status.");

    /// <summary>The comment is empty.</summary>
    public sealed record CommentRequired() : TeamRefusal("Write a comment first.");

    /// <summary>The comment exceeds its maximum length.</summary>
    public sealed record CommentTooLong(int MaxLength) : TeamRefusal(
        $"A comment can have up to {Numbers.FormatCount(MaxLength)} characters.");

    /// <summary>The assessment's terms fail validation.</summary>
    public sealed record InvalidTerms() : TeamRefusal("The test's settings aren't valid.");

    /// <summary>The rules can't change, because a candidate has started.</summary>
    public sealed record RulesLocked() : TeamRefusal(
        "These settings can't be saved. Once a candidate has started, the time limit, "
        + "what they may use, and what's recorded are locked.");

    /// <summary>The public link's candidate limit is out of range.</summary>
    public sealed record InvalidCandidateLimit(int Max) : TeamRefusal(
        $"Enter a limit from 1 to {Numbers.FormatCount(Max)}.");

    /// <summary>The assessment already has a public link, which a new one would turn off.</summary>
    public sealed record PublicLinkExists() : TeamRefusal("This test already has a public link, and it still works.");

    /// <summary>The attempt has reached its limit of focus and paste events.</summary>
    public sealed record TooMuchEvidence() : TeamRefusal("This attempt has reached its limit of recorded events.");

    /// <summary>The address isn't the member's own confirmed one.</summary>
    public sealed record UnconfirmedEmail() : TeamRefusal("Confirm your email address first.");

    /// <summary>The daily limit of sample emails is reached.</summary>
    public sealed record TooManySamples(int Max) : TeamRefusal($"You can send up to {Max} tests a day.");

    /// <summary>The letter has no decision, or its message is empty, too long, or contains a link.</summary>
    public sealed record InvalidMessage(int MaxLength) : TeamRefusal(
        $"Write a message of up to {Numbers.FormatCount(MaxLength)} characters, without a link.");

    /// <summary>The emails would exceed the daily limit for decisions.</summary>
    public sealed record TooManyDecisionEmails(int Max) : TeamRefusal(
        $"You can email up to {Numbers.FormatCount(Max)} decisions a day.");

    /// <summary>The estimate is out of range.</summary>
    public sealed record InvalidEstimate(int Max) : TeamRefusal($"Enter an estimate from 0 to {Max}.");

    /// <summary>The member's estimates are complete, so they already count.</summary>
    public sealed record EstimatesComplete() : TeamRefusal(
        "You've finished your estimates. You can change them, but not withdraw them.");

    /// <summary>The passing score is out of range.</summary>
    public sealed record InvalidPassingScore(double MaxPoints) : TeamRefusal(
        $"Enter a passing score above 0 and up to {Numbers.Format(MaxPoints)}, with at most two decimals, "
        + "or a percentage such as 60%.");

    /// <summary>The answer doesn't need a grade from this member.</summary>
    public sealed record GradeNotNeeded() : TeamRefusal("This answer doesn't need another grade.");

    /// <summary>The grades don't match the answers and their rubrics.</summary>
    public sealed record InvalidGrades() : TeamRefusal("Grade each written answer against its rubric.");

    /// <summary>The review or survey can be submitted only once.</summary>
    public sealed record AlreadySubmitted() : TeamRefusal("You've already submitted this form.");

    /// <summary>No candidates are selected, or more than a page of them.</summary>
    public sealed record InvalidSelection(int Max) : TeamRefusal($"Select 1 to {Max} candidates.");

    /// <summary>The decision's reason is empty or too long.</summary>
    public sealed record InvalidDecisionReason(int MaxLength) : TeamRefusal(
        $"Enter a reason of up to {Numbers.FormatCount(MaxLength)} characters.");

    /// <summary>The correction's reason is empty or too long.</summary>
    public sealed record InvalidCorrectionReason(int MaxLength) : TeamRefusal(
        $"Enter a reason of up to {MaxLength} characters.");

    /// <summary>The correction changes nothing, or doesn't fit the question.</summary>
    public sealed record InvalidCorrection() : TeamRefusal(
        "This correction doesn't apply to the question as it's scored now.");

    /// <summary>The correction to undo isn't the question's latest.</summary>
    public sealed record NotLatestCorrection() : TeamRefusal("You can undo only a question's latest correction.");

    /// <summary>The interviewer's notes exceed their maximum length.</summary>
    public sealed record NotesTooLong(int MaxLength) : TeamRefusal(
        $"Notes can have up to {Numbers.FormatCount(MaxLength)} characters.");

    /// <summary>The set has no version yet, and the member can't publish one.</summary>
    public sealed record SetNotPublished() : TeamRefusal(
        "This set isn't in use yet. Ask a curator to invite someone, or to get it approved.");

    /// <summary>A candidate's name is empty, too long, or not plain text.</summary>
    public sealed record InvalidCandidateName() : TeamRefusal("Enter the candidate's name, as plain text.");

    /// <summary>The candidate already has an interview with the set.</summary>
    public sealed record AlreadyInterviewed() : TeamRefusal(
        "This candidate already has an interview with this set. Open it to change its panel, or to cancel it.");

    /// <summary>The panel is empty, or has someone who isn't a member.</summary>
    public sealed record InvalidPanel() : TeamRefusal("Choose at least one member of the team as an interviewer.");

    /// <summary>The member isn't on the interview's panel.</summary>
    public sealed record NotOnPanel() : TeamRefusal("You aren't on this interview's panel.");

    /// <summary>The interview was canceled.</summary>
    public sealed record InterviewCanceled() : TeamRefusal("This interview was canceled.");

    /// <summary>The interview still needs a scorecard.</summary>
    public sealed record InterviewUnfinished() : TeamRefusal(
        "Nothing was saved: one of these interviews still needs a scorecard.");

    /// <summary>The member has to grade the candidate's test first.</summary>
    public sealed record GradesRequired() : TeamRefusal(
        "You're grading this candidate's test. Submit your grades first.");

    /// <summary>The member has to submit their scorecard for the candidate first.</summary>
    public sealed record ScorecardRequired() : TeamRefusal(
        "You're interviewing this candidate. Submit your scorecard first.");

    /// <summary>The share link's lifetime is out of range.</summary>
    public sealed record InvalidLifetime(int MaxDays) : TeamRefusal($"A link can last 1 to {MaxDays} days.");

    /// <summary>The API key's name is empty or too long.</summary>
    public sealed record InvalidKeyName(int MaxLength) : TeamRefusal($"Enter a name of up to {MaxLength} characters.");

    /// <summary>The API key has no scopes, or unknown ones.</summary>
    public sealed record InvalidScopes() : TeamRefusal("Choose what the key can do.");

    /// <summary>The team has the maximum number of API keys.</summary>
    public sealed record TooManyKeys(int Max) : TeamRefusal($"A team can have up to {Max} API keys. Revoke one first.");

    /// <summary>The webhook's URL is malformed or too long.</summary>
    public sealed record InvalidUrl(int MaxLength) : TeamRefusal(
        $"Enter a URL that starts with https:// and has up to {MaxLength} characters.");

    /// <summary>The team has the maximum number of webhook endpoints.</summary>
    public sealed record TooManyWebhooks(int Max) : TeamRefusal(
        $"A team can have up to {Max} webhooks. Remove one first.");

    /// <summary>The set is archived, so it takes no new candidates.</summary>
    public sealed record SetArchived() : TeamRefusal(
        "This question set is archived. Restore it to invite more people.");

    /// <summary>The set has a test or an interview.</summary>
    public sealed record SetInUse() : TeamRefusal(
        "This set has a test or an interview, so it can't be deleted. Archive it instead.");

    /// <summary>The question has an unfinished edit, which the change would overwrite.</summary>
    public sealed record QuestionIncomplete() : TeamRefusal(
        "A question has an unfinished edit. Open it, and finish or discard that.");

    /// <summary>A candidate has started, or a member has changed the test, since the update.</summary>
    public sealed record UpdateInUse() : TeamRefusal(
        "It's too late to undo: someone has started or changed the test since.");
}
