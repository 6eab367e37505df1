using Interview.Data.Teams;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Records;
using Interview.Data.Teams.Reports;
using Interview.Web.Shared;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Members;

/// <summary>Display text for audit log entries.</summary>
internal static class AuditEntryText
{
    /// <summary>Describes the action, and the affected member if there is one.</summary>
    public static string Describe(AuditEntry entry) => entry.Act switch
    {
        TeamAct.CreatedOrganization => "Created the team",
        TeamAct.RenamedOrganization => $"Renamed the team to “{entry.Detail}”",
        TeamAct.InvitedMember => $"Created an invitation link for {DescribeRole(entry.Detail)}",
        TeamAct.WithdrewInvitation => "Revoked an invitation link",
        TeamAct.Joined when entry.Detail.Length > 0 => $"Joined the team with an email address at {entry.Detail}",
        TeamAct.Joined => "Joined the team",
        TeamAct.ChangedRole => $"Made {DescribeMember(entry)} {DescribeRole(entry.Detail)}",
        TeamAct.RemovedMember => $"Removed {DescribeMember(entry)} from the team",
        TeamAct.CreatedKey => $"Created the API key “{entry.Detail}”",
        TeamAct.GaveAssessments => $"Chose which assessments {DescribeMember(entry)} sees",
        TeamAct.ConnectedTracker => $"Connected {entry.Detail}",
        TeamAct.WithdrewKey when entry.Detail.Length > 0 => $"Revoked the API key “{entry.Detail}”",
        TeamAct.WithdrewKey => "Revoked an API key",
        TeamAct.RemovedWebhook when entry.Detail.Length > 0 => $"Removed the webhook to {entry.Detail}",
        TeamAct.AddedWebhook => $"Added a webhook to {entry.Detail}",
        TeamAct.RemovedWebhook => "Removed a webhook",
        TeamAct.ChangedApproval => $"Turned {entry.Detail} approval of questions and question sets",
        TeamAct.PublishedWaitingItems => $"Published all questions that were waiting ({entry.Detail})",
        TeamAct.ChangedSetReviews when entry.Detail == "on" => "Required a second person to approve question sets",
        TeamAct.ChangedSetReviews => "Let question sets be published without a second person's approval",
        TeamAct.EmailedSample => "Emailed a sample invitation to themselves",
        TeamAct.EmailedDecisions when entry.Detail == "1" => "Emailed a decision",
        TeamAct.EmailedDecisions => $"Emailed {entry.Detail} decisions",
        TeamAct.SentDecision => "Sent a candidate the decision",
        TeamAct.ChoseExtraTime => $"Chose {entry.Detail} minutes of extra time",
        TeamAct.SetJoinRule => $"Let people with an email address at {entry.Detail} join",
        TeamAct.RemovedJoinRule => $"Turned off joining with an email address at {entry.Detail}",
        TeamAct.KeptLeftover when Enum.TryParse<LeftoverKind>(entry.Detail, out var kind) =>
            $"Kept {CreatorLabels.FormatCount(kind, 1)} whose creator has left or has a lower role",
        _ => DescribeRestore(entry) ?? DescribeRecordAction(entry) ?? DescribeHiringAction(entry),
    };

    /// <summary>The candidate and the assessment or question set involved, or empty if there are none.</summary>
    public static string DescribeSubject(AuditEntry entry) => string.Join(", ", new[]
    {
        entry.Number is not { } number ? null
            : entry.Name is { } name ? $"{name} (candidate {number})"
            : $"Candidate {number}",
        entry.Title,
    }.OfType<string>());

    /// <summary>One line each for what changed, how many were affected, and why.</summary>
    public static IEnumerable<string> ListDetails(AuditEntry entry) => new[]
    {
        (entry.Before, entry.After) switch
        {
            (null, null) => null,
            (null, var after) => $"Now: {after}",
            (var before, null) => $"Before: {before}",
            var (before, after) => $"{before} → {after}",
        },
        entry.Affected switch { null => null, 1 => "Affects 1 person", var count => $"Affects {count} people" },
        entry.Reason is { Length: > 0 } reason ? $"Reason: {reason}" : null,
    }.OfType<string>();

    /// <summary>Describes who performed an audit entry's action.</summary>
    public static string DescribeActor(AuditEntry entry) => entry switch
    {
        { By: { } name } => name,
        { Act: TeamAct.CompensatedForOutage } => "Automatically",
        { Act: TeamAct.ResumedAttempt } => "A candidate",
        { Act: TeamAct.AskedForDeletion or TeamAct.ChoseExtraTime or TeamAct.WithdrewApplication } => "A candidate",
        { Act: TeamAct.DeletedOnDate } => "Automatically",
        { Act: TeamAct.RestoredBackup } => "The site's operator",
        { Act: TeamAct.LostInvitation or TeamAct.LostAttempt or TeamAct.LostAnswers } => "Automatically",
        { Act: TeamAct.LostChange } => "Unknown",
        _ => "A deleted user",
    };

    /// <summary>Describes a restore and its losses. Otherwise returns null.</summary>
    private static string? DescribeRestore(AuditEntry entry) => entry.Act switch
    {
        TeamAct.RestoredBackup when entry.Detail == "unknown" =>
            "Restored a backup. We can't tell what was lost, and candidates who started after it can start again",
        TeamAct.RestoredBackup => "Restored a backup",
        TeamAct.LostInvitation when entry.Detail == "started" =>
            "Lost in a restore: An invitation and its attempt. The candidate has seen the questions",
        TeamAct.LostInvitation => "Lost in a restore: An invitation. Its link no longer works",
        TeamAct.LostAttempt =>
            "Lost in a restore: An attempt. The invitation was withdrawn, and a new link allows another attempt",
        TeamAct.LostAnswers => "Lost in a restore: A candidate's latest answers",
        TeamAct.LostChange when entry.Detail.Split(':', 2) is [var name, var detail]
            && Enum.TryParse<TeamAct>(name, out var act) =>
            $"Lost in a restore: {Describe(entry with { Act = act, Detail = detail })}",
        TeamAct.LostChange => "Lost in a restore: A change",
        _ => null,
    };

    /// <summary>
    /// Describes downloads, deletions, and newer entries that have more detail. Otherwise returns null.
    /// </summary>
    private static string? DescribeRecordAction(AuditEntry entry) => (entry.Act, entry.Detail) switch
    {
        (TeamAct.Downloaded, nameof(Download.Results)) => "Downloaded the results",
        (TeamAct.Downloaded, nameof(Download.Table)) => "Downloaded the table of candidates by questions",
        (TeamAct.Downloaded, nameof(Download.Set)) => "Downloaded a question set",
        (TeamAct.Downloaded, _) => "Downloaded the audit log",
        (TeamAct.DownloadedFile, nameof(FileCopy.Team)) => "Downloaded a candidate's file",
        (TeamAct.DownloadedFile, _) => "Downloaded the candidate's copy of their file",
        (TeamAct.DeletedOnDate, _) => "Deleted names and answers on their deletion date",
        (TeamAct.TrackedCandidate, var tracker) => $"Asked for the result to be sent to {tracker}",
        (TeamAct.DecidedCandidate, nameof(Decision.Advance)) => "Advanced a candidate",
        (TeamAct.DecidedCandidate, nameof(Decision.Decline)) => "Declined a candidate",
        (TeamAct.DecidedCandidate, nameof(Decision.Open)) => "Reopened a decision",
        (TeamAct.CreatedAssessment, [_, ..] asks) => $"Created an assessment from {asks}",
        (TeamAct.ChangedAssessment, [_, ..]) => "Changed the settings of an assessment, and its contact or texts",
        (TeamAct.PublishedItem, [_, ..] title) => $"Published the question “{title}”",
        (TeamAct.RetiredItem, [_, ..] title) => $"Retired the question “{title}”",
        _ => null,
    };

    /// <summary>Describes actions on questions, assessments, and candidates.</summary>
    private static string DescribeHiringAction(AuditEntry entry) => entry.Act switch
    {
        TeamAct.PublishedItem => "Published a question",
        TeamAct.RetiredItem => "Retired a question",
        TeamAct.PublishedSet => $"Published version {entry.Detail} of a question set",
        TeamAct.ImportedSet when entry.Detail == "1" => "Imported a question set with 1 question",
        TeamAct.ImportedSet => $"Imported a question set with {entry.Detail} questions",
        TeamAct.CreatedAssessment => "Created an assessment",
        TeamAct.ChangedAssessment => "Changed the settings of an assessment",
        TeamAct.ChangedPublicLink when entry.Detail == "0" => "Closed a public link",
        TeamAct.ChangedPublicLink => $"Opened a public link for up to {entry.Detail} candidates",
        TeamAct.InvitedCandidates when entry.Detail == "1" => "Invited a candidate",
        TeamAct.InvitedCandidates => $"Invited {entry.Detail} candidates",
        TeamAct.RenewedInvitation => "Gave a candidate a new link",
        TeamAct.SetExtraTime => $"Set a candidate's extra time to {entry.Detail} minutes",
        TeamAct.WithdrewCandidate => "Withdrew a candidate's invitation",
        TeamAct.SetDeadline => "Changed a candidate's deadline",
        TeamAct.WithdrewApplication => "Withdrew by deleting their data",
        TeamAct.ExtendedAttempt => $"Added {entry.Detail} min to a running attempt",
        TeamAct.ReopenedAttempt when entry.Detail == "0" => "Canceled the reopening of an attempt",
        TeamAct.ReopenedAttempt => $"Reopened an attempt for {entry.Detail} min",
        TeamAct.ResumedAttempt => "Continued a reopened attempt",
        TeamAct.CompensatedForOutage when FormText.ParseInt(entry.Detail) is { } seconds =>
            $"Gave back {TimeText.FormatDuration(TimeSpan.FromSeconds(seconds))} lost to an outage",
        TeamAct.CompensatedForOutage => "Moved a deadline that passed during an outage",
        TeamAct.AddedInterview => "Added an interview to a candidate's report",
        TeamAct.DecidedCandidate => "Decided on a candidate",
        TeamAct.DeletedCandidate => "Deleted a candidate's data",
        TeamAct.SharedReport when entry.Detail == "1" => "Shared the results of an assessment for a day",
        TeamAct.SharedReport => $"Shared the results of an assessment for {entry.Detail} days",
        TeamAct.WithdrewReport => "Revoked a link to the results of an assessment",
        TeamAct.AskedForDeletion => "Asked the team to delete their data",
        TeamAct.EmailedInvitations when entry.Detail == "1" => "Emailed an invitation",
        TeamAct.EmailedInvitations => $"Emailed {entry.Detail} invitations",
        _ => DescribeScoringAction(entry),
    };

    /// <summary>Describes actions on grades, the passing score, and corrections.</summary>
    private static string DescribeScoringAction(AuditEntry entry) => entry.Act switch
    {
        TeamAct.MarkedAnswers when entry.Detail.Length > 0 => $"Graded an answer to “{entry.Detail}”",
        TeamAct.MarkedAnswers => "Graded a candidate's answers",
        TeamAct.ChangedMark => $"Changed their grade for an answer to “{entry.Detail}”",
        TeamAct.StartedMarking => "Started grading",
        TeamAct.AskedMarker => "Asked a colleague to grade",
        TeamAct.StoppedMarking => "Chose not to grade, and so to see all grades",
        TeamAct.SetReviewers => "Changed how many reviewers grade each answer",
        TeamAct.Estimated => $"Estimated the passing score, {entry.Detail}",
        TeamAct.SetPassingScore => $"Changed the passing score, {entry.Detail}",
        TeamAct.CorrectedQuestion => $"Re-scored the question “{entry.Detail}”",
        TeamAct.LeftOutQuestion => $"Excluded the question “{entry.Detail}”",
        TeamAct.UndidCorrection => $"Undid a correction of the question “{entry.Detail}”",
        _ => entry.Act.ToString(),
    };

    private static string DescribeMember(AuditEntry entry) => entry.SubjectEmail ?? "a former member";

    private static string DescribeRole(string name) =>
        Enum.TryParse<TeamRole>(name, out var role) ? TeamRoleLabels.FormatWithArticle(role) : name;
}
