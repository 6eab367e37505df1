using Interview.Data.Model;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Data.Questions;
using Interview.Data.Reading;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Learning;

/// <summary>Reads a <see cref="LearnerState"/> in one query, which sees every node's writes.</summary>
public sealed class LearnerStates(IQueryRunner queries, TimeProvider time)
{
    // Max uses the index of attempts, whereas PostgreSQL may scan them for Any.
    private readonly Func<InterviewDb, Guid, DateTimeOffset, Task<StateRow?>> _find =
        EF.CompileAsyncQuery((InterviewDb db, Guid user, DateTimeOffset now) => (
            from row in db.Users
            from settings in db.Settings.Where(settings => settings.UserId == row.Id).DefaultIfEmpty()
            from plan in db.StudyPlans.Where(plan => plan.UserId == row.Id).DefaultIfEmpty()
            where row.Id == user
            select new StateRow
            {
                Settings = settings,
                Plan = plan,
                Revision = row.Revision,
                NextDeadline = db.Sessions
                    .Where(session => session.UserId == user && session.FinishedAt == null && session.Deadline > now)
                    .Min(session => session.Deadline),
                AnswerRevision = new AnswerRevision(row.CreatedAt, row.AnswerRevision),
                LastAnswerAt = db.Attempts.Where(attempt => attempt.UserId == user)
                    .Max(attempt => (DateTimeOffset?)attempt.At),
                HasSavedItems = db.SavedItems.Any(item => item.UserId == user),
                HasTakes = db.Takes.Any(take => take.UserId == user),
                HasMocks = db.MockSessions.Any(mock => mock.CandidateId == user),
                HasOwnQuestions = db.OwnQuestions.Any(own => own.OwnerKind == OwnerKind.Learner && own.OwnerId == user),
                HasUnfinishedSession = db.Sessions.Any(session => session.UserId == user && session.FinishedAt == null),
                HasMatches = db.MatchSeats.Any(seat => seat.UserId == user),
                IsTeamMember = db.Members.Any(member => member.UserId == user),
            }).FirstOrDefault());

    /// <summary>Reads a learner's state. An unknown learner has the defaults.</summary>
    public async Task<LearnerState> Get(Guid user)
    {
        var now = time.GetNow();
        var row = await queries.Run(db => _find(db, user, now));
        var revision = new LearnerRevision(user, row?.Revision, row?.NextDeadline);
        if (row is null)
        {
            return new LearnerState(user, LearnerSettings.Default, LearnerDays.Unknown, Plan: null, revision);
        }

        return new LearnerState(
            user,
            row.Settings?.Settings ?? LearnerSettings.Default,
            LearnerDays.Parse(row.Settings?.Zones),
            row.Plan is null ? null : FollowedPlans.ToFollowedPlan(row.Plan),
            revision)
        {
            AnswerRevision = row.LastAnswerAt is null ? null : row.AnswerRevision,
            HasSavedItems = row.HasSavedItems,
            HasTakes = row.HasTakes,
            HasMocks = row.HasMocks,
            HasOwnQuestions = row.HasOwnQuestions,
            HasUnfinishedSession = row.HasUnfinishedSession,
            HasMatches = row.HasMatches,
            IsTeamMember = row.IsTeamMember,
        };
    }

    private sealed class StateRow
    {
        public required SettingsRow? Settings { get; init; }

        public required StudyPlanRow? Plan { get; init; }

        public required Guid? Revision { get; init; }

        public required DateTimeOffset? NextDeadline { get; init; }

        public required AnswerRevision AnswerRevision { get; init; }

        public required DateTimeOffset? LastAnswerAt { get; init; }

        public required bool HasSavedItems { get; init; }

        public required bool HasTakes { get; init; }

        public required bool HasMocks { get; init; }

        public required bool HasOwnQuestions { get; init; }

        public required bool HasUnfinishedSession { get; init; }

        public required bool HasMatches { get; init; }

        public required bool IsTeamMember { get; init; }
    }
}
