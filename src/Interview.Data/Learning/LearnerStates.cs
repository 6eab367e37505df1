using Interview.Data.Bookmarks;
using Interview.Data.Model;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Data.Questions;
using Interview.Data.Reading;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Learning;

/// <summary>Reads a <see cref="LearnerState"/> in one query, which sees every node's writes.</summary>
public sealed class LearnerStates
{
    private readonly IQueryRunner _queries;
    private readonly TimeProvider _time;

    // Max uses the index of attempts, whereas PostgreSQL may scan them for Any.
    private readonly Func<InterviewDb, Guid, DateTimeOffset, DateTimeOffset, Task<StateRow?>> _find =
        EF.CompileAsyncQuery((InterviewDb db, Guid user, DateTimeOffset since, DateTimeOffset now) => (
            from row in db.Users
            from settings in db.Settings.Where(settings => settings.UserId == row.Id).DefaultIfEmpty()
            from plan in db.StudyPlans.Where(plan => plan.UserId == row.Id).DefaultIfEmpty()
            from saved in db.KeptItems.Where(item => item.UserId == user)
                .GroupBy(item => item.UserId)
                .Select(items => new
                {
                    Bookmarks = (int?)items.Count(item => item.IsBookmarked),
                    ReadMarks = (int?)items.Count(item => item.IsRead),
                    Notes = (int?)items.Count(item => item.Note != null),
                    LastChangedAt = items.Max(item => (DateTimeOffset?)item.ChangedAt),
                })
                .DefaultIfEmpty()
            where row.Id == user
            select new StateRow
            {
                Settings = settings,
                Plan = plan,
                Revision = new AnswerRevision(
                    row.CreatedAt,
                    row.AnswerRevision,
                    db.Nodes.Any(node => !node.TracksAnswerRevisions)
                        ? db.Attempts.Count(attempt => attempt.UserId == user)
                        : null),
                LastAnswerAt = db.Attempts.Where(attempt => attempt.UserId == user)
                    .Max(attempt => (DateTimeOffset?)attempt.At),
                RecentAttempts = db.Attempts.Count(attempt => attempt.UserId == user && attempt.At >= since),
                EndedExams = db.Sessions.Count(session => session.UserId == user && session.Mode == QuizMode.Exam
                    && (session.FinishedAt != null || session.Deadline <= now)),
                Bookmarks = saved.Bookmarks ?? 0,
                ReadMarks = saved.ReadMarks ?? 0,
                Notes = saved.Notes ?? 0,
                LastSavedAt = saved.LastChangedAt,
                HasOwnQuestions = db.OwnQuestions.Any(own => own.OwnerKind == OwnerKind.Learner && own.OwnerId == user),
                HasUnfinishedSession = db.Sessions.Any(session => session.UserId == user && session.FinishedAt == null),
                HasMatches = db.MatchSeats.Any(seat => seat.UserId == user),
                IsTeamMember = db.Members.Any(member => member.UserId == user),
            }).FirstOrDefault());

    internal LearnerStates(IQueryRunner queries, TimeProvider time)
    {
        _queries = queries;
        _time = time;
    }

    /// <summary>Reads a learner's state. An unknown learner has the defaults.</summary>
    public async Task<LearnerState> Get(Guid user)
    {
        var now = _time.GetNow();
        var since = now - now.TimeOfDay - (2 * AnswerRevision.MinAge);
        var row = await _queries.Run(db => _find(db, user, since, now));
        if (row is null)
        {
            return new LearnerState(
                user, LearnerSettings.Default, LearnerDays.Unknown, Plan: null, AnswerVersion: null);
        }

        return new LearnerState(
            user,
            row.Settings?.Settings ?? LearnerSettings.Default,
            LearnerDays.Parse(row.Settings?.Zones),
            row.Plan is null ? null : FollowedPlans.ToFollowedPlan(row.Plan),
            CreateAnswerVersion(row, since))
        {
            SavedItemsVersion = CreateSavedItemsVersion(row),
            HasOwnQuestions = row.HasOwnQuestions,
            HasUnfinishedSession = row.HasUnfinishedSession,
            HasMatches = row.HasMatches,
            IsTeamMember = row.IsTeamMember,
        };
    }

    private static AnswerVersion? CreateAnswerVersion(StateRow row, DateTimeOffset since)
    {
        if (row.LastAnswerAt is null)
        {
            return null;
        }

        return new AnswerVersion
        {
            Revision = row.Revision,
            Since = since,
            RecentAttempts = row.RecentAttempts,
            EndedExams = row.EndedExams,
        };
    }

    private static SavedItemsVersion? CreateSavedItemsVersion(StateRow row)
    {
        if (row.LastSavedAt is null)
        {
            return null;
        }

        return new SavedItemsVersion(row.Bookmarks, row.ReadMarks, row.Notes, row.LastSavedAt.Value);
    }

    private sealed class StateRow
    {
        public required SettingsRow? Settings { get; init; }

        public required StudyPlanRow? Plan { get; init; }

        public required AnswerRevision Revision { get; init; }

        public required DateTimeOffset? LastAnswerAt { get; init; }

        public required int RecentAttempts { get; init; }

        public required int EndedExams { get; init; }

        public required int Bookmarks { get; init; }

        public required int ReadMarks { get; init; }

        public required int Notes { get; init; }

        public required DateTimeOffset? LastSavedAt { get; init; }

        public required bool HasOwnQuestions { get; init; }

        public required bool HasUnfinishedSession { get; init; }

        public required bool HasMatches { get; init; }

        public required bool IsTeamMember { get; init; }
    }
}
