using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Interview.Mocks.Verdicts;

namespace Interview.Data.Tests.Mocks;

public abstract class FinalPaperTests(Database database)
{
    [Theory]
    [InlineData(MockDocument.Notes)]
    [InlineData(MockDocument.Sizing)]
    [InlineData(MockDocument.Results)]
    [InlineData(MockDocument.Board)]
    [InlineData(MockDocument.Code)]
    public async Task A_save_in_flight_counts_and_later_text_is_kept_apart(MockDocument paper)
    {
        var state = await Round.WithPartner(database);
        await state.Clock(MockEventKind.Started, MockEventKind.Ended);
        database.Clock.Advance(TimeSpan.FromSeconds(10));
        var inFlight = await state.Write(MockRole.Candidate, paper, "In flight");
        database.Clock.Advance(TimeSpan.FromSeconds(1));

        var late = await state.Write(MockRole.Candidate, paper, "Late", inFlight.Succeeded().Number);
        await state.Write(MockRole.Candidate, paper, "Later", late.Succeeded().Number);

        var stored = (await state.PapersOf(MockRole.Interviewer))[paper];
        Assert.Equal(("In flight", "Later"), (stored.Text, stored.LateText));
    }

    [Fact]
    public async Task Restoring_a_version_after_the_end_does_not_count()
    {
        var state = await Round.Alone(database);
        var first = await state.Write(MockRole.Candidate, MockDocument.Notes, "The first design");
        await state.Write(MockRole.Candidate, MockDocument.Notes, "Final");
        await state.Clock(MockEventKind.Started, MockEventKind.Ended);
        database.Clock.Advance(TimeSpan.FromMinutes(1));

        await database.MockDocuments.Restore(
            state.Candidate, state.Id, MockDocument.Notes, first.Succeeded().Number, Learner.Cancel);

        var stored = (await state.PapersOf(MockRole.Candidate))[MockDocument.Notes];
        Assert.Equal(("Final", "The first design"), (stored.Text, stored.LateText));
    }

    [Fact]
    public async Task A_review_ends_the_grace_period()
    {
        var state = await Round.Alone(database);
        await state.Clock(MockEventKind.Started, MockEventKind.Ended);
        (await state.AddEvent(new ResultRecorded(new MockResult(0, 0, Next: [], IsPlanned: true)))).Succeeded();

        await state.Write(MockRole.Candidate, MockDocument.Notes, "The rubric");

        var stored = (await state.PapersOf(MockRole.Candidate))[MockDocument.Notes];
        Assert.Equal(("", "The rubric"), (stored.Text, stored.LateText));
    }

    [Fact]
    public async Task The_interviewer_can_finish_their_private_notes()
    {
        var state = await Round.WithPartner(database);
        await state.Clock(MockEventKind.Started, MockEventKind.Ended);
        database.Clock.Advance(TimeSpan.FromHours(1));

        await state.Write(MockRole.Interviewer, MockDocument.Private, "Hire");

        Assert.Equal("Hire", (await state.PapersOf(MockRole.Interviewer))[MockDocument.Private].Text);
    }
}

public sealed class FinalPapersOnSqlite(SqliteDatabase database)
    : FinalPaperTests(database), IClassFixture<SqliteDatabase>;

public sealed class FinalPapersOnPostgreSql(PostgreSqlDatabase database)
    : FinalPaperTests(database), IClassFixture<PostgreSqlDatabase>;
