using System.Diagnostics.CodeAnalysis;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Questions;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring;

/// <summary>Explains why a command on a team's data was refused, for pages and the API.</summary>
internal static class TeamRefusals
{
    [SuppressMessage("Design", "MA0051", Justification = "It's a table with one message for each outcome.")]
    public static string DescribeForTeam(TeamOutcome refusal) => refusal switch
    {
        TeamOutcome.Withdrawn => "This invitation was withdrawn. Give the candidate a new link first.",
        TeamOutcome.DataDeleted => "This candidate withdrew by deleting their data.",
        TeamOutcome.NotStarted => "This candidate hasn't started yet.",
        TeamOutcome.AlreadyStarted => "This candidate has already started.",
        TeamOutcome.StillRunning => "This attempt is running. You can add time in the list of invitations.",
        TeamOutcome.AlreadyFinished => "This attempt has ended. You can reopen it in the candidate's report.",
        TeamOutcome.AlreadyDecided => "First change the decision to “Not decided yet”.",
        TeamOutcome.InvalidMinutes => $"Enter 0 to {Candidates.MaxExtraMinutes} minutes.",
        TeamOutcome.InvalidDeadline =>
            "The deadline has to be in the future, between the test's opening and closing times.",
        TeamOutcome.ShortensDeadline => "This would shorten an invited person's deadline. Confirm that first.",
        TeamOutcome.InvalidPerson => "Each person needs a valid name and email address.",
        TeamOutcome.InvalidChoice => "That option isn't available. Reload the page, and choose again.",
        TeamOutcome.EditConflict => "This has changed in the meantime. Read it again, then decide.",
        TeamOutcome.InvalidTeamName =>
            $"Give your team a name of up to {TeamStore.MaxNameLength} characters, without a link.",
        TeamOutcome.TooManyTeams =>
            $"You can own up to {TeamStore.MaxOwned} teams. Hand one over to a colleague first.",
        TeamOutcome.LastOwner => "A team needs an owner. Make someone else an owner first.",
        TeamOutcome.UnverifiedDomain => "Sign in with your company account for this domain first.",
        TeamOutcome.InvalidTitle => $"Enter a title of up to {QuestionSets.MaxTitleLength} characters.",
        TeamOutcome.SetHasErrors => "This question set has errors. Fix them in the editor first.",
        TeamOutcome.SetArchived => "This question set is archived. Restore it to invite more people.",
        TeamOutcome.SetInUse => "This set has a test or an interview, so it can't be deleted. Archive it instead.",
        TeamOutcome.QuestionIncomplete => "A question has an unfinished edit. Open it, and finish or discard that.",
        TeamOutcome.InvalidQuestionId => "Each question needs a valid ID of its own.",
        TeamOutcome.InvalidExercise => "A coding exercise didn't pass its checks.",
        TeamOutcome.TooManyQuestions =>
            $"A team can have up to {Numbers.FormatCount(OwnQuestions.MaxQuestions)} questions.",
        TeamOutcome.ApprovalRequired => "A second person on your team has to approve this first.",
        TeamOutcome.SelfApproval => "You can't approve your own work. Ask a colleague to review it.",
        TeamOutcome.StepNotAllowed => "That step is no longer available to you. Reload the page to see the status.",
        TeamOutcome.CommentRequired => "Write a comment first.",
        TeamOutcome.CommentTooLong =>
            $"A comment can have up to {Numbers.FormatCount(TeamQuestionStore.MaxCommentLength)} characters.",
        TeamOutcome.InvalidTerms => "The test's settings aren't valid.",
        TeamOutcome.RulesLocked => "These settings can't be saved. Once a candidate has started, the time limit, "
            + "what they may use, and what's recorded are locked.",
        TeamOutcome.InvalidCandidateLimit =>
            $"Enter a limit from 1 to {Numbers.FormatCount(Assessments.MaxPublicCandidates)}.",
        TeamOutcome.PublicLinkExists => "This test already has a public link, and it still works.",
        TeamOutcome.TooMuchEvidence => "This attempt has reached its limit of recorded events.",
        TeamOutcome.UnconfirmedEmail => "Confirm your email address first.",
        TeamOutcome.TooManySamples => $"You can send up to {InvitationEmails.SamplesPerDay} tests a day.",
        TeamOutcome.InvalidMessage =>
            $"Write a message of up to {Numbers.FormatCount(DecisionMessages.MaxMessageLength)} characters, "
            + "without a link.",
        TeamOutcome.TooManyDecisionEmails =>
            $"You can email up to {Numbers.FormatCount(InvitationEmails.PerDay)} decisions a day.",
        TeamOutcome.InvalidEstimate => $"Enter an estimate from 0 to {EstimateOverview.OutOf}.",
        TeamOutcome.EstimatesComplete => "You've finished your estimates. You can change them, but not withdraw them.",
        TeamOutcome.InvalidPassingScore => "Enter a passing score above 0 and up to the maximum score.",
        TeamOutcome.GradeNotNeeded => "This answer doesn't need another grade.",
        TeamOutcome.InvalidGrades => "Grade each written answer against its rubric.",
        TeamOutcome.AlreadySubmitted => "You've already submitted this form.",
        TeamOutcome.InvalidSelection => $"Select 1 to {CandidateDecisions.MaxStages} candidates.",
        TeamOutcome.InvalidDecisionReason =>
            $"Enter a reason of up to {Numbers.FormatCount(CandidateDecisions.MaxReasonLength)} characters.",
        TeamOutcome.InvalidCorrectionReason => $"Enter a reason of up to {Corrections.MaxReasonLength} characters.",
        TeamOutcome.InvalidCorrection => "This correction doesn't apply to the question as it's scored now.",
        TeamOutcome.NotLatestCorrection => "You can undo only a question's latest correction.",
        TeamOutcome.SetNotPublished =>
            "This set isn't in use yet. Ask a curator to invite someone, or to get it approved.",
        TeamOutcome.UpdateInUse => "It's too late to undo: someone has started or changed the test since.",
        TeamOutcome.InvalidCandidateName => "Enter the candidate's name, as plain text.",
        TeamOutcome.AlreadyInterviewed =>
            "This candidate already has an interview with this set. Open it to change its panel, or to cancel it.",
        TeamOutcome.InvalidPanel => "Choose at least one member of the team as an interviewer.",
        TeamOutcome.NotOnPanel => "You aren't on this interview's panel.",
        TeamOutcome.InterviewCanceled => "This interview was canceled.",
        TeamOutcome.InterviewUnfinished => "Nothing was saved: one of these interviews still needs a scorecard.",
        TeamOutcome.GradesRequired => "You're grading this candidate's test. Submit your grades first.",
        TeamOutcome.ScorecardRequired => "You're interviewing this candidate. Submit your scorecard first.",
        TeamOutcome.NotesTooLong =>
            $"Notes can have up to {Numbers.FormatCount(Scorecards.MaxNotesLength)} characters.",
        TeamOutcome.InvalidLifetime => $"A link can last 1 to {ReportLinks.MaxDays} days.",
        TeamOutcome.InvalidKeyName => $"Enter a name of up to {ApiKeys.MaxNameLength} characters.",
        TeamOutcome.InvalidScopes => "Choose what the key can do.",
        TeamOutcome.TooManyKeys => $"A team can have up to {ApiKeys.MaxKeys} API keys. Revoke one first.",
        TeamOutcome.InvalidUrl =>
            $"Enter a URL that starts with https:// and has up to {WebhookEndpoints.MaxUrlLength} characters.",
        TeamOutcome.TooManyWebhooks =>
            $"A team can have up to {WebhookEndpoints.MaxEndpoints} webhooks. Remove one first.",
        _ => "This is no longer available to you. Reload the page.",
    };

    /// <summary>Explains a refused decision on several candidates, where one of them can be the cause.</summary>
    public static string DescribeForSelection(TeamOutcome refusal) => refusal switch
    {
        TeamOutcome.NotFound => "Nothing was saved: one of these candidates is no longer available.",
        TeamOutcome.DataDeleted => "Nothing was saved: one of these candidates withdrew by deleting their data.",
        TeamOutcome.NotStarted => "Nothing was saved: one of these candidates hasn't started yet.",
        TeamOutcome.StillRunning => "Nothing was saved: one of these attempts is still running.",
        _ => DescribeForTeam(refusal),
    };

    public static string DescribeForPassingScore(TeamOutcome refusal, double maxPoints)
    {
        if (refusal == TeamOutcome.InvalidPassingScore)
        {
            return $"Enter a passing score above 0 and up to {Numbers.Format(maxPoints)}, with at most two decimals, "
                + "or a percentage such as 60%.";
        }

        return DescribeForTeam(refusal);
    }

    /// <summary>Returns null if the candidate's page already shows the reason, such as a passed deadline.</summary>
    public static string? DescribeForCandidate(TeamOutcome? refusal, string team) => refusal switch
    {
        TeamOutcome.InvalidPerson => "Enter your name, and an email address like name@example.org.",
        TeamOutcome.InvalidMinutes => "The clock hasn't started. Check the terms and your time, and try again.",
        TeamOutcome.SetArchived => $"{team} is no longer taking sign-ups for this test.",
        TeamOutcome.Full => $"This test is full. Ask {team} for a link of your own.",
        TeamOutcome.Withdrawn => $"You can't sign up here with this address. Ask {team} for a link of your own.",
        _ => null,
    };

    public static int GetStatusCode(TeamOutcome refusal) => refusal switch
    {
        TeamOutcome.NotFound => StatusCodes.Status404NotFound,
        TeamOutcome.InvalidMinutes or TeamOutcome.InvalidDeadline => StatusCodes.Status400BadRequest,
        _ => StatusCodes.Status409Conflict,
    };
}
