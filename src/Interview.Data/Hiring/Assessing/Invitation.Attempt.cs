using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Interview.Data.Outages;
using Interview.Data.Sessions;

namespace Interview.Data.Hiring.Assessing;

/// <content>The commands on the attempt: its clock, and the browser that it runs in.</content>
internal sealed partial record Invitation
{
    /// <summary>Starts the clock. Repeating it in the same browser changes nothing.</summary>
    /// <param name="browser">The visitor who starts.</param>
    /// <param name="extraMinutes">The extra time that they chose. If the team gave more, that applies.</param>
    public Result<Invitation> Start(Guid browser, int extraMinutes)
    {
        if (Status == InvitationStatus.Withdrawn)
        {
            return RefuseForStatus();
        }

        if (Row.SessionId is not null)
        {
            return Row.BrowserId == browser ? this : new TeamRefusal.AlreadyStarted();
        }

        if (!Terms.IsOpenAt(Now, Row.Deadline))
        {
            return new TeamRefusal.NotOpen();
        }

        if (extraMinutes != 0 && !Terms.ListExtraMinutes().Contains(extraMinutes))
        {
            return new TeamRefusal.InvalidMinutes(Candidates.MaxExtraMinutes);
        }

        var extra = Math.Max(extraMinutes, Row.ExtraMinutes);
        var session = CreateSession(Terms.Minutes + extra);
        var started = this with
        {
            Row = Row with
            {
                SessionId = session.Id,
                LearnerId = session.UserId,
                BrowserId = browser,
                ExtraMinutes = extra,
            },
            Session = session,
        };
        if (extra > Row.ExtraMinutes)
        {
            return started.Audit(TeamAction.ChoseExtraTime, new() { Detail = $"{extra}" });
        }

        return started;
    }

    /// <summary>Continues a running attempt in this browser, or restarts the clock of a reopened one.</summary>
    public Result<Invitation> Continue(Guid browser)
    {
        if (Status == InvitationStatus.Finished && Row.ReopenedMinutes is { } minutes)
        {
            return Resume(minutes).SetBrowser(browser);
        }

        if (Status != InvitationStatus.Started)
        {
            return RefuseForStatus();
        }

        if (Row.BrowserId == browser)
        {
            return this;
        }

        return SetBrowser(browser).Record(EvidenceKind.MovedDevice, Now, size: 0);
    }

    /// <summary>Adds time to a running attempt.</summary>
    public Result<Invitation> Extend(int minutes)
    {
        if (Status != InvitationStatus.Started)
        {
            return RefuseForStatus();
        }

        if (minutes is < 0 or > Candidates.MaxExtraMinutes)
        {
            return new TeamRefusal.InvalidMinutes(Candidates.MaxExtraMinutes);
        }

        if (minutes == 0)
        {
            return this;
        }

        var extended = this with { Session = Session! with { Deadline = Session.Deadline?.AddMinutes(minutes) } };
        return extended
            .Record(EvidenceKind.Extended, Now, minutes)
            .Audit(TeamAction.ExtendedAttempt, new() { Detail = $"{minutes}" });
    }

    /// <summary>Offers more time on a finished attempt, from when the candidate continues. Zero cancels that.</summary>
    public Result<Invitation> Reopen(int minutes)
    {
        if (Status != InvitationStatus.Finished)
        {
            return RefuseForStatus();
        }

        if (Row.Decision != Decision.Open)
        {
            return new TeamRefusal.AlreadyDecided();
        }

        if (minutes is < 0 or > Candidates.MaxExtraMinutes)
        {
            return new TeamRefusal.InvalidMinutes(Candidates.MaxExtraMinutes);
        }

        var row = Row with { ReopenedMinutes = minutes == 0 ? null : minutes };
        if (row == Row)
        {
            return this;
        }

        return With(row).Audit(TeamAction.ReopenedAttempt, new() { Detail = $"{minutes}" });
    }

    /// <summary>Gives back the time lost to an outage. An attempt that timed out during the outage continues.</summary>
    public Invitation CompensateForOutage(TimeRange outage)
    {
        if (Status == InvitationStatus.Expired && Row.Deadline > outage.Start && Now < Terms.ClosesAt)
        {
            return SetDeadline(Row.Deadline + outage.Duration, TeamAction.CompensatedForOutage);
        }

        var hasTeamActed = Row.Decision != Decision.Open || Row.ReopenedMinutes is not null;
        var isClosed = Status == InvitationStatus.Withdrawn || (Status == InvitationStatus.Finished && hasTeamActed);
        if (isClosed || Session is null)
        {
            return this;
        }

        if (OutageCompensation.Compute(Session, outage) is not { } compensation)
        {
            return this;
        }

        var outageSeconds = (int)Math.Round(compensation.Outage.Duration.TotalSeconds);
        return (this with { Session = compensation.Session })
            .RetractEnd()
            .Record(EvidenceKind.Outage, compensation.Outage.Start, outageSeconds)
            .Audit(TeamAction.CompensatedForOutage, new() { Detail = $"{compensation.Seconds}" });
    }

    /// <summary>Marks the end of the attempt as published, and its result as due.</summary>
    public Invitation PublishEnd()
    {
        if (Row.IsFinished || Session?.EndedAt(Now) is null)
        {
            return this;
        }

        return With(Row with { IsFinished = true, ResultDueAt = Now });
    }

    /// <summary>Marks the attempt for rescoring and republishing, because an answer was saved after its end.</summary>
    public Invitation RetractEnd() => With(Row with { IsFinished = false, ResultDueAt = null });

    /// <summary>Ends a browser's access to the attempt and its result. The link still works.</summary>
    public Invitation ReleaseBrowser() => SetBrowser(null);

    /// <summary>
    /// Binds the attempt to a browser. An unfinished attempt also gets a new learner ID, so that a tab that's still
    /// open in the previous browser can't answer.
    /// </summary>
    private Invitation SetBrowser(Guid? browser) => With(Row with
    {
        BrowserId = browser,
        LearnerId = Session is { FinishedAt: null } ? Guid.CreateVersion7(Now) : Row.LearnerId,
    });

    private Invitation Resume(int minutes)
    {
        var pause = Now - Session!.EndedAt(Now)!.Value;
        var session = Session with
        {
            FinishedAt = null,
            Deadline = Now.AddMinutes(minutes),
            PausedSeconds = Session.PausedSeconds + (int)pause.TotalSeconds,
        };
        return (this with { Row = Row with { ReopenedMinutes = null }, Session = session })
            .RetractEnd()
            .Record(EvidenceKind.Reopened, Now, minutes)
            .Audit(TeamAction.ResumedAttempt);
    }

    private Invitation Record(EvidenceKind kind, DateTimeOffset at, int size) =>
        this with { Evidence = new Evidence(at, kind, size) };

    private SessionRow CreateSession(int minutes) => new()
    {
        Id = Guid.CreateVersion7(Now),
        UserId = Guid.CreateVersion7(Now),
        Quiz = GradedAttempts.GetQuizSlug(Row.AssessmentId),
        Title = Terms.Title,
        Mode = QuizMode.Exam,
        AsksConfidence = false,
        StartedAt = Now,
        Deadline = Now.AddMinutes(minutes),
    };
}
