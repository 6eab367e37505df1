using Interview.Data.Mocks;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;

namespace Interview.Data.Tests.Mocks;

/// <summary>Who can do what before the clock starts, while it runs, in a pause, and after the end.</summary>
public abstract class RuleTests(Database database)
{
    private const string NextSession = "0199f4bb-0000-7000-8000-000000000000";
    private const string ResultText = """result {"points":0,"outOf":0,"next":[],"isPlanned":true}""";

    [Theory]
    [InlineData(MockEventKind.Started, "", "interviewer", "nobody", "nobody", "nobody")]
    [InlineData(MockEventKind.Paused, "", "nobody", "interviewer", "nobody", "nobody")]
    [InlineData(MockEventKind.Resumed, "", "nobody", "nobody", "interviewer", "nobody")]
    [InlineData(MockEventKind.Ended, "", "nobody", "both", "both", "nobody")]
    [InlineData(MockEventKind.Stage, "1", "nobody", "interviewer", "interviewer", "nobody")]
    [InlineData(MockEventKind.Said, "Is it global?", "nobody", "both", "both", "nobody")]
    [InlineData(MockEventKind.Asked, "3.0", "nobody", "interviewer", "interviewer", "nobody")]
    [InlineData(MockEventKind.Answered, "0.2", "nobody", "interviewer", "interviewer", "nobody")]
    [InlineData(MockEventKind.Predicted, "4.0 One write is lost", "nobody", "candidate", "candidate", "nobody")]
    [InlineData(MockEventKind.Claimed, "quorum?w=2 3 all -", "nobody", "candidate", "candidate", "nobody")]
    [InlineData(MockEventKind.Marked, "0.0 met", "nobody", "both", "both", "both")]
    [InlineData(MockEventKind.Reviewed, ResultText, "nobody", "nobody", "nobody", "nobody")]
    [InlineData(MockEventKind.Swapped, NextSession, "nobody", "nobody", "nobody", "both")]
    public async Task With_a_partner_each_does_what_belongs_to_their_role(
        MockEventKind kind, string text, string before, string running, string paused, string ended)
    {
        var able = await WhoCan(Round.WithPartner, kind, text);

        Assert.Equal([before, running, paused, ended], able);
    }

    /// <summary>A solo user also acts for the interviewer. Swapping roles needs two people.</summary>
    [Theory]
    [InlineData(MockEventKind.Started, "", "interviewer", "nobody", "nobody", "nobody")]
    [InlineData(MockEventKind.Paused, "", "nobody", "interviewer", "nobody", "nobody")]
    [InlineData(MockEventKind.Resumed, "", "nobody", "nobody", "interviewer", "nobody")]
    [InlineData(MockEventKind.Ended, "", "nobody", "both", "both", "nobody")]
    [InlineData(MockEventKind.Stage, "1", "nobody", "interviewer", "interviewer", "nobody")]
    [InlineData(MockEventKind.Said, "Is it global?", "nobody", "both", "both", "nobody")]
    [InlineData(MockEventKind.Asked, "3.0", "nobody", "interviewer", "interviewer", "nobody")]
    [InlineData(MockEventKind.Answered, "0.2", "nobody", "interviewer", "interviewer", "nobody")]
    [InlineData(MockEventKind.Predicted, "4.0 One write is lost", "nobody", "candidate", "candidate", "nobody")]
    [InlineData(MockEventKind.Claimed, "quorum?w=2 3 all -", "nobody", "candidate", "candidate", "nobody")]
    [InlineData(MockEventKind.Marked, "0.0 met", "nobody", "both", "both", "both")]
    [InlineData(MockEventKind.Reviewed, ResultText, "nobody", "nobody", "nobody", "both")]
    [InlineData(MockEventKind.Swapped, NextSession, "nobody", "nobody", "nobody", "nobody")]
    public async Task Alone_one_person_does_it_all(
        MockEventKind kind, string text, string before, string running, string paused, string ended)
    {
        var able = await WhoCan(Round.Alone, kind, text);

        Assert.Equal([before, running, paused, ended], able);
    }

    [Theory]
    [InlineData(MockRole.Candidate, MockRole.Interviewer)]
    [InlineData(MockRole.Interviewer, MockRole.Candidate)]
    public async Task With_a_partner_nobody_speaks_for_the_other(MockRole self, MockRole other)
    {
        var state = await Round.WithPartner(database);
        await state.Clock(MockEventKind.Started);

        Assert.IsType<MockRefusal.WrongRole>((await database.Mocks.Add(
            state.Person(self),
            state.Id,
            _ => [new MessageSent(other, "Hello")],
            TestContext.Current.CancellationToken)).Refusal);
    }

    [Theory]
    [InlineData(MockEventKind.Stage, "-1")]
    [InlineData(MockEventKind.Stage, "next")]
    [InlineData(MockEventKind.Said, " \n")]
    [InlineData(MockEventKind.Asked, "3")]
    [InlineData(MockEventKind.Answered, "3.x")]
    [InlineData(MockEventKind.Predicted, "4.0 ")]
    [InlineData(MockEventKind.Repaired, "lost-update")]
    [InlineData(MockEventKind.Marked, "met")]
    public async Task What_cannot_be_read_is_not_noted(MockEventKind kind, string text)
    {
        var state = await Round.Alone(database);
        await state.Clock(MockEventKind.Started);

        Assert.IsType<MockRefusal.InvalidText>((await state.AddEvent(MockRole.Interviewer, kind, text)).Refusal);
        Assert.IsType<MockRefusal.InvalidText>((await state.AddEvent(MockRole.Candidate, kind, text)).Refusal);

        Assert.Single((await state.SeenBy(MockRole.Candidate)).Events);
    }

    [Fact]
    public async Task The_candidate_repairs_a_system_once_its_run_was_shown_and_until_the_end()
    {
        const string Text = "4.0 option 1";
        var state = await Round.WithPartner(database);
        await state.Clock(MockEventKind.Started);
        Assert.IsType<MockRefusal.WrongState>(
            (await state.AddEvent(MockRole.Candidate, MockEventKind.Repaired, Text)).Refusal);

        (await state.AddEvent(MockRole.Interviewer, MockEventKind.Answered, "4.0")).Succeeded();

        (await state.AddEvent(MockRole.Candidate, MockEventKind.Repaired, Text)).Succeeded();
        Assert.IsType<MockRefusal.WrongRole>(
            (await state.AddEvent(MockRole.Interviewer, MockEventKind.Repaired, Text)).Refusal);
        Assert.IsType<MockRefusal.WrongState>(
            (await state.AddEvent(MockRole.Candidate, MockEventKind.Repaired, "4.1 option 1")).Refusal);
        await state.Clock(MockEventKind.Ended);
        Assert.IsType<MockRefusal.Ended>(
            (await state.AddEvent(MockRole.Candidate, MockEventKind.Repaired, Text)).Refusal);
    }

    [Fact]
    public async Task Where_one_of_several_things_cannot_happen_none_does()
    {
        var state = await Round.Alone(database);

        Assert.IsType<MockRefusal.WrongState>((await database.Mocks.Add(
            state.Candidate,
            state.Id,
            _ => [new MockStarted(), new ClockResumed()],
            TestContext.Current.CancellationToken)).Refusal);

        Assert.Empty((await state.SeenBy(MockRole.Candidate)).Events);
    }

    private async Task<string[]> WhoCan(Func<Database, Task<Round>> arrive, MockEventKind kind, string text) =>
    [
        await WhoCan(arrive, kind, text, []),
        await WhoCan(arrive, kind, text, [MockEventKind.Started]),
        await WhoCan(arrive, kind, text, [MockEventKind.Started, MockEventKind.Paused]),
        await WhoCan(arrive, kind, text, [MockEventKind.Started, MockEventKind.Ended]),
    ];

    private async Task<string> WhoCan(
        Func<Database, Task<Round>> arrive, MockEventKind kind, string text, MockEventKind[] past)
    {
        return (await Can(MockRole.Candidate), await Can(MockRole.Interviewer)) switch
        {
            (true, true) => "both",
            (true, false) => "candidate",
            (false, true) => "interviewer",
            _ => "nobody",
        };

        async Task<bool> Can(MockRole role)
        {
            var state = await arrive(database);
            await state.Clock(past);
            return await state.AddEvent(role, kind, text) is Done;
        }
    }
}

public sealed class RulesOnSqlite(SqliteDatabase database) : RuleTests(database), IClassFixture<SqliteDatabase>;

public sealed class RulesOnPostgreSql(PostgreSqlDatabase database)
    : RuleTests(database), IClassFixture<PostgreSqlDatabase>;
