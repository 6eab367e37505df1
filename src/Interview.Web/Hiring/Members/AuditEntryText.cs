using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Members;

/// <summary>Display text for audit log entries.</summary>
internal static class AuditEntryText
{
    /// <summary>Describes the action for a team without approval, which never sees publishing or versions.</summary>
    public static string DescribeWithoutVersions(AuditEntry entry) => entry.Action switch
    {
        TeamAction.PublishedItem when entry.Detail.Length > 0 => $"Saved the question “{entry.Detail}”",
        TeamAction.PublishedItem => "Saved a question",
        TeamAction.PublishedSet => "Put a question set into use",
        TeamAction.PublishedWaitingItems => $"Accepted all questions that were waiting ({entry.Detail})",
        TeamAction.ChangedSetReviews when entry.Detail != "on" => "Turned off approval of question sets",
        TeamAction.CreatedAssessment => Describe(entry with { Detail = entry.Detail.Split(" of ", 2)[^1] }),
        _ => Describe(entry),
    };

    /// <summary>Describes the action for downloads, whose values call a test an assessment.</summary>
    public static string DescribeForDownload(AuditEntry entry) => entry.Action switch
    {
        TeamAction.GaveAssessments => $"Chose which assessments {DescribeMember(entry)} sees",
        TeamAction.CreatedAssessment when entry.Detail.Length > 0 => $"Created an assessment from {entry.Detail}",
        TeamAction.CreatedAssessment or TeamAction.ChangedAssessment or TeamAction.SharedReport
            or TeamAction.WithdrewReport =>
            Describe(entry).Replace("a test", "an assessment", StringComparison.Ordinal),
        _ => Describe(entry),
    };

    /// <summary>Describes the action, and the affected member if there is one.</summary>
    public static string Describe(AuditEntry entry) => entry.Action switch
    {
        TeamAction.CreatedOrganization => "Created the team",
        TeamAction.RenamedOrganization => $"Renamed the team to “{entry.Detail}”",
        TeamAction.InvitedMember => $"Created an invitation link for {DescribeRole(entry.Detail)}",
        TeamAction.WithdrewInvitation => "Revoked an invitation link",
        TeamAction.Joined when entry.Detail.Length > 0 => $"Joined the team with an email address at {entry.Detail}",
        TeamAction.Joined => "Joined the team",
        TeamAction.ChangedRole => $"Made {DescribeMember(entry)} {DescribeRole(entry.Detail)}",
        TeamAction.RemovedMember => $"Removed {DescribeMember(entry)} from the team",
        TeamAction.CreatedKey => $"Created the API key “{entry.Detail}”",
        TeamAction.GaveAssessments => $"Chose which tests {DescribeMember(entry)} sees",
        TeamAction.ConnectedTracker => $"Connected {entry.Detail}",
        TeamAction.WithdrewKey when entry.Detail.Length > 0 => $"Revoked the API key “{entry.Detail}”",
        TeamAction.WithdrewKey => "Revoked an API key",
        TeamAction.RemovedWebhook when entry.Detail.Length > 0 => $"Removed the webhook to {entry.Detail}",
        TeamAction.AddedWebhook => $"Added a webhook to {entry.Detail}",
        TeamAction.RemovedWebhook => "Removed a webhook",
        TeamAction.ChangedApproval => $"Turned {entry.Detail} approval of questions and question sets",
        TeamAction.PublishedWaitingItems => $"Published all questions that were waiting ({entry.Detail})",
        TeamAction.ArchivedSet => $"Archived the question set “{entry.Detail}”",
        TeamAction.RestoredSet => $"Restored the question set “{entry.Detail}”",
        TeamAction.DeletedSet => $"Deleted the question set “{entry.Detail}”",
        TeamAction.UndidImport => $"Undid an import of questions ({entry.Detail})",
        TeamAction.ChangedSetReviews when entry.Detail == "on" => "Required a second person to approve question sets",
        TeamAction.ChangedSetReviews => "Let question sets be published without a second person's approval",
        TeamAction.EmailedSample => "Emailed a sample invitation to themselves",
        TeamAction.EmailedDecisions when entry.Detail == "1" => "Emailed a decision",
        TeamAction.EmailedDecisions => $"Emailed {entry.Detail} decisions",
        TeamAction.SentDecision => "Sent a candidate the decision",
        TeamAction.CopiedDecision => "Copied the message about a decision",
        TeamAction.DismissedDecision => "Chose not to send a decision",
        TeamAction.ChoseExtraTime => $"Chose {entry.Detail} minutes of extra time",
        TeamAction.SetJoinRule => $"Let people with an email address at {entry.Detail} join",
        TeamAction.RemovedJoinRule => $"Turned off joining with an email address at {entry.Detail}",
        TeamAction.KeptLeftover when Enum.TryParse<GrantKind>(entry.Detail, out var kind) =>
            $"Kept {CreatorLabels.FormatCount(kind, 1)} whose creator has left or has a lower role",
        _ => DescribeRestore(entry) ?? DescribeRecordAction(entry) ?? DescribeHiringAction(entry),
    };

    /// <summary>The candidate and the assessment or question set involved, or empty if there are none.</summary>
    public static string DescribeSubject(AuditEntry entry)
    {
        string?[] parts = [DescribeCandidate(entry), entry.Title];
        return string.Join(", ", parts.OfType<string>());
    }

    /// <summary>One line each for what changed, how many were affected, and why.</summary>
    public static IEnumerable<string> ListDetails(AuditEntry entry)
    {
        if (DescribeChange(entry) is { } change)
        {
            yield return change;
        }

        if (entry.Affected is { } count)
        {
            yield return count == 1 ? "Affects 1 person" : $"Affects {count} people";
        }

        if (!string.IsNullOrEmpty(entry.Reason))
        {
            yield return $"Reason: {entry.Reason}";
        }

        if (entry.IsDecisionHidden)
        {
            yield return "The details are hidden until you submit your scorecard.";
        }
    }

    /// <summary>Describes who performed an audit entry's action.</summary>
    public static string DescribeActor(AuditEntry entry) => entry switch
    {
        { By: { } name } => name,
        { Action: TeamAction.CompensatedForOutage } => "Automatically",
        { Action: TeamAction.ResumedAttempt } => "A candidate",
        { Action: TeamAction.AskedForDeletion or TeamAction.ChoseExtraTime or TeamAction.WithdrewApplication } =>
            "A candidate",
        { Action: TeamAction.DeletedOnDate } => "Automatically",
        { Action: TeamAction.RestoredBackup } => "The site's operator",
        { Action: TeamAction.LostInvitation or TeamAction.LostAttempt or TeamAction.LostAnswers } => "Automatically",
        { Action: TeamAction.LostChange } => "Unknown",
        { IsAutomatic: true } => "Automatically",
        _ => "A deleted user",
    };

    private static string? DescribeCandidate(AuditEntry entry)
    {
        if (entry.Number is null)
        {
            return null;
        }

        return entry.Name is null ? $"Candidate {entry.Number}" : $"{entry.Name} (candidate {entry.Number})";
    }

    private static string? DescribeChange(AuditEntry entry) => (entry.Before, entry.After) switch
    {
        (null, null) => null,
        (null, var after) => $"Now: {after}",
        (var before, null) => $"Before: {before}",
        var (before, after) => $"{before} → {after}",
    };

    /// <summary>Describes a restore and its losses. Otherwise returns null.</summary>
    private static string? DescribeRestore(AuditEntry entry) => entry.Action switch
    {
        TeamAction.RestoredBackup when entry.Detail == "unknown" =>
            "Restored a backup. We can't tell what was lost, and candidates who started after it can start again",
        TeamAction.RestoredBackup => "Restored a backup",
        TeamAction.LostInvitation when entry.Detail == "started" =>
            "Lost in a restore: An invitation and its attempt. The candidate has seen the questions",
        TeamAction.LostInvitation => "Lost in a restore: An invitation. Its link no longer works",
        TeamAction.LostAttempt =>
            "Lost in a restore: An attempt. The invitation was withdrawn, and a new link allows another attempt",
        TeamAction.LostAnswers => "Lost in a restore: A candidate's latest answers",
        TeamAction.LostChange => $"Lost in a restore: {DescribeLostChange(entry)}",
        _ => null,
    };

    private static string DescribeLostChange(AuditEntry entry)
    {
        if (entry.Detail.Split(':', 2) is [var name, var detail] && Enum.TryParse<TeamAction>(name, out var action))
        {
            return Describe(entry with { Action = action, Detail = detail });
        }

        return "A change";
    }

    /// <summary>
    /// Describes downloads, deletions, and newer entries that have more detail. Otherwise returns null.
    /// </summary>
    private static string? DescribeRecordAction(AuditEntry entry) => (entry.Action, entry.Detail) switch
    {
        (TeamAction.Downloaded, nameof(Download.Results)) => "Downloaded the results",
        (TeamAction.Downloaded, nameof(Download.Table)) => "Downloaded the table of candidates by questions",
        (TeamAction.Downloaded, nameof(Download.Candidates)) => "Downloaded a list of candidates",
        (TeamAction.Downloaded, nameof(Download.Set)) => "Downloaded a question set",
        (TeamAction.Downloaded, _) => "Downloaded the audit log",
        (TeamAction.DownloadedFile, nameof(FileCopy.Team)) => "Downloaded a candidate's file",
        (TeamAction.DownloadedFile, _) => "Downloaded the candidate's copy of their file",
        (TeamAction.DeletedOnDate, _) => "Deleted names and answers on their deletion date",
        (TeamAction.TrackedCandidate, var tracker) => $"Asked for the result to be sent to {tracker}",
        (TeamAction.DecidedCandidate, nameof(Decision.Advance)) => "Advanced a candidate",
        (TeamAction.DecidedCandidate, nameof(Decision.Decline)) => "Declined a candidate",
        (TeamAction.DecidedCandidate, nameof(Decision.Open)) => "Reopened a decision",
        (TeamAction.DecidedInterview, "") => "Decided on an interview",
        (TeamAction.DecidedInterview, var set) => $"Decided on the interview “{set}”",
        (TeamAction.SentInterviewDecision, "") => "Sent the decision on an interview",
        (TeamAction.SentInterviewDecision, var set) => $"Sent the decision on the interview “{set}”",
        (TeamAction.CreatedAssessment, not "") => $"Created a test from {entry.Detail}",
        (TeamAction.ChangedAssessment, not "") => "Changed the settings of a test, and its contact or texts",
        (TeamAction.PublishedItem, not "") => $"Published the question “{entry.Detail}”",
        (TeamAction.UpdatedTest, nameof(EditEffect.Separate)) => "Updated a test, and started a separate ranking",
        (TeamAction.UpdatedTest, nameof(EditEffect.Rescored)) => "Updated a test, and re-scored its candidates",
        (TeamAction.UpdatedTest, _) => "Updated a test for those who hadn't started",
        (TeamAction.UndidTestUpdate, _) => "Undid the update of a test",
        (TeamAction.RetiredItem, not "") => $"Retired the question “{entry.Detail}”",
        _ => null,
    };

    /// <summary>Describes actions on questions, assessments, and candidates.</summary>
    private static string DescribeHiringAction(AuditEntry entry) => entry.Action switch
    {
        TeamAction.PublishedItem => "Published a question",
        TeamAction.RetiredItem => "Retired a question",
        TeamAction.PublishedSet => $"Published version {entry.Detail} of a question set",
        TeamAction.ImportedSet when entry.Detail == "1" => "Imported a question set with 1 question",
        TeamAction.ImportedSet => $"Imported a question set with {entry.Detail} questions",
        TeamAction.CreatedAssessment => "Created a test",
        TeamAction.ChangedAssessment => "Changed the settings of a test",
        TeamAction.ChangedPublicLink when entry.Detail == "0" => "Closed a public link",
        TeamAction.ChangedPublicLink => $"Opened a public link for up to {entry.Detail} candidates",
        TeamAction.InvitedCandidates when entry.Detail == "1" => "Invited a candidate",
        TeamAction.InvitedCandidates => $"Invited {entry.Detail} candidates",
        TeamAction.RenewedInvitation => "Gave a candidate a new link",
        TeamAction.SetExtraTime => $"Set a candidate's extra time to {entry.Detail} minutes",
        TeamAction.WithdrewCandidate => "Withdrew a candidate's invitation",
        TeamAction.SetDeadline => "Changed a candidate's deadline",
        TeamAction.WithdrewApplication => "Withdrew by deleting their data",
        TeamAction.ExtendedAttempt => $"Added {entry.Detail} min to a running attempt",
        TeamAction.ReopenedAttempt when entry.Detail == "0" => "Canceled the reopening of an attempt",
        TeamAction.ReopenedAttempt => $"Reopened an attempt for {entry.Detail} min",
        TeamAction.ResumedAttempt => "Continued a reopened attempt",
        TeamAction.CompensatedForOutage when FormText.ParseInt(entry.Detail) is { } seconds =>
            $"Gave back {TimeText.FormatDuration(TimeSpan.FromSeconds(seconds))} lost to an outage",
        TeamAction.CompensatedForOutage => "Moved a deadline that passed during an outage",
        TeamAction.DecidedCandidate => "Decided on a candidate",
        TeamAction.DeletedCandidate => "Deleted a candidate's data",
        TeamAction.SharedReport when entry.Detail == "1" => "Shared the results of a test for a day",
        TeamAction.SharedReport => $"Shared the results of a test for {entry.Detail} days",
        TeamAction.WithdrewReport => "Revoked a link to the results of a test",
        TeamAction.AskedForDeletion => "Asked the team to delete their data",
        TeamAction.EmailedInvitations when entry.Detail == "1" => "Emailed an invitation",
        TeamAction.EmailedInvitations => $"Emailed {entry.Detail} invitations",
        TeamAction.RenamedCandidate => "Corrected a candidate's name",
        TeamAction.CorrectedEmail => "Corrected a candidate's email address",
        TeamAction.MergedCandidates => "Merged a candidate into another",
        _ => DescribeInterviewAction(entry) ?? DescribeScoringAction(entry),
    };

    /// <summary>Describes actions on live interviews. Otherwise returns null.</summary>
    private static string? DescribeInterviewAction(AuditEntry entry) => entry.Action switch
    {
        TeamAction.AddedInterview => "Set up an interview",
        TeamAction.ChangedPanel => $"Changed an interview's panel ({entry.Detail})",
        TeamAction.ReplacedInterviewLink => "Replaced an interview's link",
        TeamAction.EndedInterview => "Ended an interview",
        TeamAction.ResumedInterview => "Resumed an interview",
        TeamAction.CanceledInterview => "Canceled an interview",
        TeamAction.SubmittedScorecard => "Submitted a scorecard",
        TeamAction.AmendedScorecard => "Amended their scorecard",
        _ => null,
    };

    /// <summary>Describes actions on grades, the passing score, and corrections.</summary>
    private static string DescribeScoringAction(AuditEntry entry) => entry.Action switch
    {
        TeamAction.MarkedAnswers when entry.Detail.Length > 0 => $"Graded an answer to “{entry.Detail}”",
        TeamAction.MarkedAnswers => "Graded a candidate's answers",
        TeamAction.ChangedMark => $"Changed their grade for an answer to “{entry.Detail}”",
        TeamAction.StartedMarking => "Started grading",
        TeamAction.AskedMarker => "Asked a colleague to grade",
        TeamAction.StoppedMarking => "Chose not to grade, and so to see all grades",
        TeamAction.SetReviewers => "Changed how many reviewers grade each answer",
        TeamAction.Estimated => $"Estimated the passing score, {entry.Detail}",
        TeamAction.SetPassingScore => $"Changed the passing score, {entry.Detail}",
        TeamAction.CorrectedQuestion => $"Re-scored the question “{entry.Detail}”",
        TeamAction.LeftOutQuestion => $"Excluded the question “{entry.Detail}”",
        TeamAction.UndidCorrection => $"Undid a correction of the question “{entry.Detail}”",
        _ => entry.Action.ToString(),
    };

    private static string DescribeMember(AuditEntry entry) => entry.SubjectEmail ?? "a former member";

    private static string DescribeRole(string name) =>
        Enum.TryParse<TeamRole>(name, out var role) ? TeamRoleLabels.FormatWithArticle(role) : name;
}
