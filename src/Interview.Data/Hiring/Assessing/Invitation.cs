using System.Collections.Immutable;
using Interview.Data.Emails;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;

namespace Interview.Data.Hiring.Assessing;

/// <summary>An invitation at one point in time, and the rules for changing it.</summary>
/// <remarks>Each command returns the next state or a refusal. <see cref="InvitationStore"/> commits it.</remarks>
internal sealed partial record Invitation(
    CandidateRow Row, SessionRow? Session, AssessmentTerms Terms, DateTimeOffset Now)
{
    /// <summary>The audit entries to commit with this state.</summary>
    public ImmutableList<(TeamAction Action, AuditDetails Details)> AuditEntries { get; private init; } = [];

    /// <summary>The event to add to the candidate's report, if any.</summary>
    public Evidence? Evidence { get; private init; }

    /// <summary>The version of the set that the candidate gets if they start now.</summary>
    public int SetVersion { get; init; }

    /// <summary>The status. <see cref="InvitationRecord.Query"/> computes the same in SQL, for lists.</summary>
    public InvitationStatus Status
    {
        get
        {
            if (Row.KeyHash is null || Row.Name is null)
            {
                return InvitationStatus.Withdrawn;
            }

            if (Session?.EndedAt(Now) is not null)
            {
                return InvitationStatus.Finished;
            }

            if (Row.SessionId is not null)
            {
                return InvitationStatus.Started;
            }

            if (Terms.ClampDeadline(Row.Deadline) <= Now)
            {
                return InvitationStatus.Expired;
            }

            var hasEmailFailed = Row.EmailState
                is EmailState.Refused or EmailState.GivenUp or EmailState.NoServer or EmailState.OverLimit;
            return hasEmailFailed ? InvitationStatus.Undelivered : InvitationStatus.Invited;
        }
    }

    /// <summary>Creates the row of a new invitation.</summary>
    public static CandidateRow CreateRow(
        AssessmentRow assessment, int number, NewCandidate person, string? key, DateTimeOffset now) =>
        new()
        {
            Id = Guid.CreateVersion7(now),
            AssessmentId = assessment.Id,
            Number = number,
            Name = person.Name.Trim(),
            Email = person.Email.Trim(),
            ExtraMinutes = person.ExtraMinutes,
            Deadline = person.Deadline > assessment.Terms.OpensAt
                ? person.Deadline.Value.ToUniversalTime()
                : assessment.Terms.ComputeDeadline(now),
            PublishedStatus = key is null ? InvitationStatus.Withdrawn : InvitationStatus.Invited,
            ExternalId = person.ExternalId,
            KeyHash = key is null ? null : LinkKey.Hash(key),
        };

    /// <summary>Replaces the link of a candidate who signs up again. Their deadline stays.</summary>
    public Result<Invitation> EnrollAgain(string key, Guid browser)
    {
        if (Status == InvitationStatus.Withdrawn)
        {
            return RefuseForStatus();
        }

        if (Row.BrowserId != browser)
        {
            return new Refusal.NotFound();
        }

        return ReplaceLink(LinkKey.Hash(key));
    }

    /// <summary>Replaces the link and restarts the deadline. It's how a team reverses a withdrawal.</summary>
    public Result<Invitation> Renew(string key)
    {
        if (Row.Name is null)
        {
            return new TeamRefusal.DataDeleted();
        }

        return With(Row with { Deadline = Terms.RenewDeadline(Row.Deadline, Now) })
            .ReplaceLink(LinkKey.Hash(key))
            .Audit(TeamAction.RenewedInvitation);
    }

    public Result<Invitation> Withdraw()
    {
        if (Row.SessionId is not null)
        {
            return new TeamRefusal.AlreadyStarted();
        }

        if (Row.KeyHash is null)
        {
            return this;
        }

        return ReplaceLink(hash: null).Audit(TeamAction.WithdrewCandidate);
    }

    /// <summary>Changes the extra time and the deadline before the start. Null keeps a value.</summary>
    public Result<Invitation> Update(int? extraMinutes, DateTimeOffset? deadline)
    {
        if (Row.SessionId is not null)
        {
            return new TeamRefusal.AlreadyStarted();
        }

        if (extraMinutes is < 0 or > Candidates.MaxExtraMinutes)
        {
            return new TeamRefusal.InvalidMinutes(Candidates.MaxExtraMinutes);
        }

        if (deadline is not null && !Terms.AllowsDeadline(deadline.Value, Now))
        {
            return new TeamRefusal.InvalidDeadline(Terms.ClosesAt);
        }

        return SetExtraTime(extraMinutes ?? Row.ExtraMinutes).SetDeadline(deadline?.ToUniversalTime() ?? Row.Deadline);
    }

    /// <summary>After a postponement, counts the days to start from the new opening.</summary>
    public Invitation Reschedule()
    {
        var earliest = Terms.ComputeDeadline(Terms.OpensAt);
        var isTooEarly = Row.SessionId is null && Row.Deadline <= (earliest ?? Terms.OpensAt);
        return isTooEarly ? SetDeadline(earliest) : this;
    }

    public Invitation RecordEmail(EmailState state, byte[]? encryptedKey = null) =>
        With(Row with { EmailState = state, LockedKey = encryptedKey ?? Row.LockedKey });

    /// <summary>Records the team's decision, which also cancels an unused offer to continue.</summary>
    public Invitation Decide(Decision decision, string reason)
    {
        var withoutOffer = Reopen(minutes: 0) is Invitation canceled ? canceled : this;
        return withoutOffer.With(Row with { Decision = decision, ReopenedMinutes = null }).Audit(
            TeamAction.DecidedCandidate,
            new() { Detail = $"{decision}", Before = $"{Row.Decision}", After = $"{decision}", Reason = reason });
    }

    /// <summary>Publishes a status that no command caused, such as an expiry.</summary>
    public Invitation PublishStatus() => With(Row with { PublishedStatus = Status });

    public Invitation RequestDeletion()
    {
        if (Row.DeletionAskedAt is not null)
        {
            return this;
        }

        return With(Row with { DeletionAskedAt = Now }).Audit(TeamAction.AskedForDeletion);
    }

    /// <summary>Removes the person from the team's records, but keeps their answers.</summary>
    public Invitation Anonymize()
    {
        var anonymous = With(Row with
        {
            Name = null,
            Email = null,
            ExternalId = null,
            DecisionMessage = null,
            LockedKey = null,
            ReopenedMinutes = null,
        }).ReleaseBrowser();
        return Row.IsColleague ? anonymous : anonymous.Audit(TeamAction.WithdrewApplication);
    }

    /// <summary>Repeats an action that a restored backup lacks. The caller restores its audit entry.</summary>
    public Invitation Replay(AuditEntryRow entry, string? linkHash)
    {
        if (entry.Action == TeamAction.AskedForDeletion)
        {
            return With(Row with { DeletionAskedAt = entry.At });
        }

        return ReplaceLink(linkHash);
    }

    private TeamRefusal RefuseForStatus() => Status switch
    {
        InvitationStatus.Withdrawn when Row.Name is null => new TeamRefusal.DataDeleted(),
        InvitationStatus.Withdrawn => new TeamRefusal.Withdrawn(),
        InvitationStatus.Started => new TeamRefusal.StillRunning(),
        InvitationStatus.Finished => new TeamRefusal.AlreadyFinished(),
        _ => new TeamRefusal.NotStarted(),
    };

    private Invitation ReplaceLink(string? hash) =>
        With(Row with { KeyHash = hash, LockedKey = null, EmailState = null });

    private Invitation SetExtraTime(int minutes)
    {
        if (minutes == Row.ExtraMinutes)
        {
            return this;
        }

        return With(Row with { ExtraMinutes = minutes }).Audit(
            TeamAction.SetExtraTime,
            new() { Detail = $"{minutes}", Before = $"{Row.ExtraMinutes} minutes", After = $"{minutes} minutes" });
    }

    private Invitation SetDeadline(DateTimeOffset? deadline, TeamAction action = TeamAction.SetDeadline)
    {
        if (deadline == Row.Deadline)
        {
            return this;
        }

        return With(Row with { Deadline = deadline }).Audit(action, new()
        {
            Before = TermsDiff.FormatTime(Terms.ClampDeadline(Row.Deadline)),
            After = TermsDiff.FormatTime(Terms.ClampDeadline(deadline)),
        });
    }

    private Invitation With(CandidateRow row) => this with { Row = row };

    private Invitation Audit(TeamAction action, AuditDetails? details = null) =>
        this with { AuditEntries = AuditEntries.Add((action, details ?? new())) };
}
