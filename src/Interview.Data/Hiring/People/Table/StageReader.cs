using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.People.Table;

/// <summary>Loads the stages that one member may see, during one request.</summary>
internal sealed class StageReader(
    TeamContext context,
    List<AssessmentRow> tests,
    AssessmentReports reports,
    WrittenAnswers written,
    CancellationToken cancel)
{
    private readonly Dictionary<Guid, Scoreboard> _boards = [];

    private readonly Dictionary<Guid, StageSource> _tests = tests.ToDictionary(test => test.Id, test =>
        new StageSource(
            test.Id, test.Terms.Title, test.Terms.OpensAt)
        { IsClosed = test.Terms.ClosesAt <= context.Now });

    public IEnumerable<Guid> TestIds => _tests.Keys;

    public async Task<List<StageSource>> ListSources()
    {
        var interviews = context.QueryInterviews().Where(row => row.CanceledAt == null);
        var sets = await context.QuerySets().Where(set => interviews.Any(row => row.SetId == set.Id))
            .OrderByDescending(set => set.Id)
            .Select(set => new StageSource(set.Id, set.Title, null))
            .ToListAsync(cancel);
        return [.. _tests.Values.OrderByDescending(test => test.Id), .. sets];
    }

    public async Task<Scoreboard> LoadScoreboard(Guid test)
    {
        if (!_boards.TryGetValue(test, out var board))
        {
            board = await reports.LoadScoreboard(context, tests.Single(row => row.Id == test), cancel);
            _boards.Add(test, board);
        }

        return board;
    }

    /// <summary>Lists a test's results, best first, and then its other invitations.</summary>
    public async Task<List<HiringStage>> ListForTest(Guid test) =>
        [.. await ListResults(test), .. await ListInvited(
            context.Db.Candidates.Where(row => row.AssessmentId == test))];

    /// <summary>Lists the stages of everyone but colleagues and those who withdrew.</summary>
    public async Task<List<HiringStage>> ListForTeam()
    {
        var stages = new List<HiringStage>();
        foreach (var test in tests)
        {
            stages.AddRange(await ListResults(test.Id));
        }

        stages.AddRange(await ListInvited(context.QueryTeamCandidates().Where(row => !row.IsColleague)));
        stages.AddRange(await ListInterviews(new()));
        stages.RemoveAll(stage => stage.HasWithdrawn);
        return stages;
    }

    public async Task<List<HiringStage>> ListForRecords(List<Guid> records)
    {
        var rows = context.Db.Candidates.Where(row => records.Contains(row.Id));
        var started = await rows.Where(row => row.SessionId != null && !row.IsColleague)
            .Select(row => new { Test = row.AssessmentId, Session = row.SessionId!.Value })
            .ToListAsync(cancel);
        var stages = new List<HiringStage>();
        foreach (var row in started.Where(row => _tests.ContainsKey(row.Test)))
        {
            var board = await LoadScoreboard(row.Test);
            if (board.Cohort.Find(row.Session) is { Candidate: not null } attempt)
            {
                stages.Add(new TestStage(_tests[row.Test], board.Rank(attempt), board.Scale));
            }
        }

        return [.. stages, .. await ListInvited(rows), .. await ListInterviews(new(Candidates: records))];
    }

    private async Task<IEnumerable<TestStage>> ListResults(Guid test)
    {
        var board = await LoadScoreboard(test);
        var source = _tests[test];
        return board.Ranking.Select(result => new TestStage(source, result, board.Scale));
    }

    private async Task<IEnumerable<InvitedStage>> ListInvited(IQueryable<CandidateRow> rows)
    {
        if (!context.Role.Allows(TeamRight.Curate))
        {
            return [];
        }

        // The flag is set a moment after an attempt ends, so the session has the last word.
        var ended = context.Db.Sessions.Where(session => session.FinishedAt != null || session.Deadline <= context.Now);
        var invited = rows
            .Where(row => row.IsColleague || (!row.IsFinished && !ended.Any(session => session.Id == row.SessionId)));
        var found = await (
            from invitation in InvitationRecord.Query(context.Db, invited, context.Now)
            let row = invitation.Row
            select new { row.Id, row.AssessmentId, row.Number, row.Name, row.Email, row.IsColleague, invitation.Status }
        ).ToListAsync(cancel);

        // With the tests in the query, SQLite would read all of their candidates to find those of one page.
        found.RemoveAll(row => !_tests.ContainsKey(row.AssessmentId));
        return found.OrderBy(row => row.Number).Select(row =>
            new InvitedStage(row.Id, _tests[row.AssessmentId], row.Number, row.Name, row.Email, row.Status)
            {
                IsColleague = row.IsColleague,
            });
    }

    public async Task<IEnumerable<InterviewStage>> ListInterviews(LiveInterviewFilter filter)
    {
        var rows = filter.Apply(context).Where(row => row.CanceledAt == null);
        var interviewed = rows.Select(row => row.CandidateId);
        var candidates = context.Db.Candidates.Where(candidate => interviewed.Contains(candidate.Id));
        var ungraded = await written.ListBlindCandidates(context, candidates, cancel);
        var unscored = await LiveInterviewPanels.ListUnscoredCandidates(context, cancel);
        var interviews = await new LiveInterviewReader(context, ungraded, unscored).Load(rows, cancel);

        // That someone got an interview would tell a blind grader what the others think of the test.
        return interviews.Where(interview => interview.IsOnPanel || !ungraded.Contains(interview.Candidate.Id))
            .Select(interview => new InterviewStage(new StageSource(interview.Set, interview.Title, null), interview));
    }
}
