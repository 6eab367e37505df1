using Interview.Data.Accounts;
using Interview.Data.Crash;
using Interview.Data.Model;
using Interview.Data.Preferences;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Mocks;
using Interview.Mocks.Sessions;
using Interview.Practice.Planning;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.QuickTests.Learning;

public abstract class LearnerRevisionTests(Database database)
{
    private const string Guide = "guide/a/b";

    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task Answers_and_sessions_change_it()
    {
        var learner = await Learner.StartExam(database);
        var user = learner.User;

        await AssertEachChanges(
            user,
            () => learner.Answers(0, "1"),
            () => database.Sessions.ClearAnswer(user, learner.Session, 0, Cancel),
            () => database.Sessions.MoveTo(user, learner.Session, 1, Cancel),
            () => database.Sessions.Flag(user, learner.Session, 1, flagged: true, Cancel),
            learner.Finishes,
            () => database.Cards.Answer(user, SelfGraded.Ask("revision/one"), "1", null, Cancel));
    }

    [Fact]
    public async Task Saved_items_plans_and_settings_change_it()
    {
        var user = await database.Visitors.Create(Cancel);
        var dates = new StudyDates(new DateOnly(2026, 3, 2), Weekdays.All);

        await AssertEachChanges(
            user,
            () => database.Kept.Bookmark(user, Guide, isBookmarked: true, Cancel),
            () => database.Kept.MarkRead(user, [Guide], Cancel),
            () => database.Kept.SaveNote(user, Guide, "Read it again.", Cancel),
            () => database.Plans.Follow(user, "week", dates, null, "UTC", Cancel),
            () => database.Plans.SetCompleted(user, "task", isDone: true, Cancel),
            () => database.Plans.Stop(user, Cancel),
            () => database.Settings.Save(user, LearnerSettings.Default, Cancel),
            () => database.Settings.RecordTimeZone(user, "Asia/Tokyo", database.Clock.Now, Cancel));
    }

    [Fact]
    public async Task Importing_editing_and_deleting_questions_change_it()
    {
        var user = await database.Visitors.Create(Cancel);
        var id = database.Own.NewIds().First();

        await AssertEachChanges(
            user,
            () => database.Own.Add(user, [database.Own.Parse(id, $"{id}: Why?").Question!], Cancel),
            () => database.Own.Update(user, database.Own.Parse(id, $"{id}: How?").Question!, Cancel),
            () => database.Own.Delete(user, [id], Cancel));
    }

    [Theory, InlineData(MockRole.Candidate), InlineData(MockRole.Interviewer)]
    public async Task A_mock_interview_changes_it_for_both_partners(MockRole role)
    {
        var state = await Round.WithPartner(database);

        await AssertEachChanges(
            state.Person(role),
            () => state.Clock(MockEventKind.Started),
            () => state.Clock(MockEventKind.Ended),
            () => database.Mocks.Delete(state.Candidate, state.Id, Cancel));
    }

    [Fact]
    public async Task Merges_and_deletions_change_it()
    {
        var state = await Round.WithPartner(database);
        var user = state.Interviewer;
        var visitor = await Learner.StartPractice(database);

        await AssertEachChanges(
            user,
            () => database.Transactions.Run(
                db => LearnerMerge.MoveRows(db, visitor.User, user, database.Clock.GetUtcNow()), Cancel),
            () => database.Data.Delete(state.Candidate, Cancel),
            () => database.Data.Delete(user, Cancel));
    }

    [Fact]
    public async Task Reads_and_other_learners_writes_leave_it_alone()
    {
        var learner = await Learner.StartExam(database);
        var before = await database.States.Get(learner.User);

        await learner.GetSession();
        var other = await Learner.StartExam(database);
        await other.Answers(0, "1");

        Assert.Equal(before.Revision, (await database.States.Get(learner.User)).Revision);
    }

    [Fact]
    public async Task A_writer_that_forgets_it_fails_its_tests()
    {
        var learner = await Learner.StartPractice(database);

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => database.Transactions.Run(
            db => db.Sessions.Where(row => row.Id == learner.Session)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Position, 1), Cancel),
            Cancel));

        Assert.Contains(nameof(InterviewDb.MarkLearnerChanged), error.Message, StringComparison.Ordinal);
    }

    private async Task AssertEachChanges(Guid user, params Func<Task>[] writes)
    {
        foreach (var (index, write) in writes.Index())
        {
            var before = await database.States.Get(user);
            await write();
            var after = await database.States.Get(user);
            Assert.True(before.Revision.Id != after.Revision.Id, $"Write {index + 1} kept the revision.");
        }
    }
}

public sealed class LearnerRevisionsOnSqlite(SqliteDatabase database)
    : LearnerRevisionTests(database), IClassFixture<SqliteDatabase>;

public sealed class LearnerRevisionsOnPostgreSql(PostgreSqlDatabase database)
    : LearnerRevisionTests(database), IClassFixture<PostgreSqlDatabase>;
