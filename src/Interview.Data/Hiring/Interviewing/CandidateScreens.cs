using Interview.Data.Drafts;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Controls what a candidate's link shows during a live interview.</summary>
public sealed class CandidateScreens(
    TeamAuthorizer authorizer,
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    QuestionSnapshots snapshots,
    TestAnswers answers,
    TimeProvider time)
{
    /// <summary>How long after the end the candidate's last strokes may still arrive.</summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromMinutes(1);

    /// <summary>Shows a question, or none, and starts the clock if it isn't running or should restart.</summary>
    public Task<Result<Done>> Show(
        Guid user, Guid teamId, Guid interview, ScreenChange change, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Read, context =>
            LiveInterviewControls.Change(context, interview, async found =>
            {
                await EnsureRunning(context, found);
                await LiveInterviewControls.Query(context, found).ExecuteUpdateAsync(rows => rows
                    .SetProperty(row => row.StartedAt, row => change.RestartsClock ? context.Now : row.StartedAt)
                    .SetProperty(row => row.ShownAt, context.Now)
                    .SetProperty(row => row.ShownIndex, change.Index)
                    .SetProperty(row => row.ShowsWidget, change.ShowsWidget)
                    .SetProperty(row => row.PlaysRun, change.PlaysRun));
                return new Done();
            }), cancel);

    /// <summary>Shows or hides the whiteboard. Hiding it keeps the drawing.</summary>
    public Task<Result<Done>> ShowBoard(
        Guid user, Guid teamId, Guid interview, bool isShown, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Read, context =>
            LiveInterviewControls.Change(context, interview, async found =>
            {
                await EnsureRunning(context, found);
                await LiveInterviewControls.Query(context, found)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ShowsBoard, isShown));
                if (!await context.Db.InterviewBoards.AnyAsync(row => row.InterviewId == interview))
                {
                    context.Db.InterviewBoards.Add(new() { InterviewId = interview, Drawing = "", Number = 0 });
                    await context.Db.SaveChangesAsync();
                }

                return new Done();
            }), cancel);

    /// <summary>Returns an interview's screen, with the drawing even if the whiteboard is hidden.</summary>
    public Task<CandidateScreen?> FindForMember(
        Guid user, Guid teamId, Guid interview, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var found = await context.QueryInterviews().SingleOrDefaultAsync(row => row.Id == interview, cancel);
            if (found is null)
            {
                return null;
            }

            var canRun = await LiveInterviewPanels.QueryControlled(context)
                .AnyAsync(row => row.Id == interview, cancel);
            var screen = await Load(context.Db, found, cancel);
            return screen with
            {
                Board = await LoadBoard(context.Db, interview, cancel),
                Key = canRun ? found.Key : null,
            };
        }, cancel);

    /// <summary>Returns the screen for a link's key, or null. It's quick enough to poll, and has no run.</summary>
    public Task<CandidateScreen?> Find(string key, CancellationToken cancel = default) =>
        Find(key, (_, _, screen) => Task.FromResult(screen), cancel);

    /// <summary>Returns the screen with the run that it shows, which can take simulations to work out.</summary>
    public Task<CandidateScreen?> FindWithRun(string key, CancellationToken cancel = default) =>
        Find(key, async (db, interview, screen) =>
        {
            if (screen is not { ShowsWidget: true, Index: { } index, Question: { } question })
            {
                return screen;
            }

            var item = LiveInterviewItem.Deserialize(interview.Items)[index];
            var response = await answers.FindResponse(db, interview, item, time.GetNow(), cancel);
            return screen with { Run = InterviewRun.Find(item, question, response) };
        }, cancel);

    /// <summary>Returns what the holder of a link is told about the team and their data, or null.</summary>
    public async Task<LiveInterviewNotice?> FindNotice(string key, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var found = await (
            from interview in QueryByKey(db, key)
            join candidate in db.Candidates on interview.CandidateId equals candidate.Id
            join assessment in db.Assessments on candidate.AssessmentId equals assessment.Id
            join team in db.Teams on assessment.TeamId equals team.Id
            select new { interview.Id, interview.CreatedBy, assessment.Terms, TeamId = team.Id, team.Name })
            .SingleOrDefaultAsync(cancel);
        if (found is null)
        {
            return null;
        }

        var members = await (
            from member in db.Members.Where(row => row.TeamId == found.TeamId)
            join account in db.Accounts on member.UserId equals account.Id
            let isOnPanel = db.PanelMembers.Any(row => row.InterviewId == found.Id && row.MemberId == member.UserId)
            orderby member.JoinedAt
            select new { member.UserId, member.Role, account.Email, IsOnPanel = isOnPanel }).ToListAsync(cancel);
        var organizer = members.Find(member => member.UserId == found.CreatedBy)
            ?? members.Find(member => member.Role == TeamRole.Owner);
        return new LiveInterviewNotice(
            found.Name,
            [.. members.Where(member => member.IsOnPanel).Select(member => member.Email).OfType<string>()],
            found.Terms.KeepUntil,
            found.Terms.ContactEmail.Length > 0 ? found.Terms.ContactEmail : organizer?.Email);
    }

    /// <summary>Replaces the candidate's drawing, unless it has changed since they saw it.</summary>
    /// <returns>The current drawing, or null if this one is too long, or if the link can't draw.</returns>
    public Task<Draft?> SaveBoard(string key, Draft drawing, CancellationToken cancel = default) =>
        transactions.Run(async db =>
        {
            var earliestEnd = time.GetNow() - GracePeriod;
            var open = QueryByKey(db, key)
                .Where(row => row.CanceledAt == null && (row.EndedAt == null || row.EndedAt > earliestEnd));
            var board = db.InterviewBoards.Where(row => open.Any(interview => interview.Id == row.InterviewId));
            if (drawing.Text.Length > MockDocuments.MaxLength)
            {
                return null;
            }

            await board.Where(row => row.Number == drawing.Number).ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.Drawing, drawing.Text)
                .SetProperty(row => row.Number, drawing.Number + 1));
            return await board.Select(row => new Draft(row.Drawing, row.Number)).SingleOrDefaultAsync();
        }, cancel);

    private async Task<CandidateScreen?> Find(
        string key,
        Func<InterviewDb, LiveInterviewRow, CandidateScreen, Task<CandidateScreen>> complete,
        CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var interview = await QueryByKey(db, key).SingleOrDefaultAsync(cancel);
        if (interview is null)
        {
            return null;
        }

        var screen = await complete(db, interview, await Load(db, interview, cancel));
        if (!screen.ShowsBoard)
        {
            return screen;
        }

        return screen with { Board = await LoadBoard(db, interview.Id, cancel) };
    }

    private static IQueryable<LiveInterviewRow> QueryByKey(InterviewDb db, string key) => db.LiveInterviews
        .Where(row => row.Key == key)
        .Where(row => db.Candidates.Any(candidate => candidate.Id == row.CandidateId && candidate.Name != null));

    private static async Task<Draft> LoadBoard(InterviewDb db, Guid interview, CancellationToken cancel) =>
        await db.InterviewBoards.Where(row => row.InterviewId == interview)
            .Select(row => new Draft(row.Drawing, row.Number))
            .SingleOrDefaultAsync(cancel)
        ?? Draft.None;

    /// <summary>Starts the clock, or resumes an interview that has ended, with an empty screen.</summary>
    private static async Task EnsureRunning(TeamContext context, LiveInterviewRow interview)
    {
        var query = LiveInterviewControls.Query(context, interview);
        if (interview.StartedAt is null)
        {
            await query.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.StartedAt, context.Now));
        }

        if (interview.EndedAt is not null)
        {
            await query.ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.EndedAt, (DateTimeOffset?)null)
                .SetProperty(row => row.ShownIndex, (int?)null)
                .SetProperty(row => row.ShowsWidget, false)
                .SetProperty(row => row.ShowsBoard, false));
            await context.WriteAuditEntry(TeamAction.ResumedInterview, interview.CandidateId);
        }
    }

    private async Task<CandidateScreen> Load(InterviewDb db, LiveInterviewRow interview, CancellationToken cancel)
    {
        var clockTime = interview.EndedAt ?? interview.CanceledAt ?? time.GetNow();
        var status = LiveInterviewReader.GetStatus(interview);
        var screen = new CandidateScreen(clockTime - interview.StartedAt) { Status = status };
        if (status != LiveInterviewStatus.Running)
        {
            return screen;
        }

        screen = screen with { ShowsBoard = interview.ShowsBoard };
        var items = LiveInterviewItem.Deserialize(interview.Items);
        var item = interview.ShownIndex is { } index ? items.ElementAtOrDefault(index) : null;
        if (item is null)
        {
            return screen;
        }

        var question = await snapshots.Load(db, item.Id, item.ContentHash, cancel);
        return screen with
        {
            Index = interview.ShownIndex,
            Question = question.Draw(item.Seed),
            ShowsWidget = interview.ShowsWidget,
            PlaysRun = interview.ShowsWidget && interview.PlaysRun,
        };
    }
}
