using System.Text.Json;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;

namespace Interview.Data.Tests.Mocks;

/// <summary>Tests the visibility of the interviewer's notes about a candidate.</summary>
public abstract class SecretTests(Database database)
{
    private const string Mark = "0.0 missed";
    private const string Thought = "Forgot the hot keys.";

    [Fact]
    public async Task What_the_partner_marks_is_told_at_the_end()
    {
        var state = await Interviewed();
        Assert.DoesNotContain(await Marks(MockRole.Candidate), mark => mark.By == MockRole.Interviewer);
        Assert.Equal(Mark, MockEventFormat.Write(Assert.Single(await Marks(MockRole.Interviewer))).Text);
        Assert.Empty(await database.MockSummaries.ListGrades(state.Candidate, Learner.Cancel));

        await state.Clock(MockEventKind.Ended);

        Assert.Equal(Mark, MockEventFormat.Write(Assert.Single(await Marks(MockRole.Candidate))).Text);
        Assert.Single(await database.MockSummaries.ListGrades(state.Candidate, Learner.Cancel));

        async Task<IEnumerable<MockEvent>> Marks(MockRole role) =>
            (await state.SeenBy(role)).Events.OfType<PointGraded>();
    }

    [Fact]
    public async Task The_private_paper_is_the_interviewers_for_good()
    {
        var state = await Interviewed();
        Assert.Equal(Thought, (await state.PapersOf(MockRole.Interviewer))[MockDocument.Private].Text);
        Assert.Empty(await state.PapersOf(MockRole.Candidate));

        await state.Clock(MockEventKind.Ended);

        Assert.Empty(await state.PapersOf(MockRole.Candidate));
        var key = (await database.MockShareLinks.Share(state.Candidate, state.Id, Learner.Cancel)).Succeeded();
        var shared = await database.MockShareLinks.FindShared(key, Learner.Cancel);
        Assert.Empty(await database.MockDocuments.Load(shared!, cancel: Learner.Cancel));
    }

    [Fact]
    public async Task Candidates_who_download_their_data_learn_no_more_than_the_room_tells()
    {
        var state = await Interviewed();
        Assert.DoesNotContain(Mark, await Download(state.Candidate), StringComparison.Ordinal);

        await state.Clock(MockEventKind.Ended);

        var told = await Download(state.Candidate);
        Assert.Contains(Mark, told, StringComparison.Ordinal);
        Assert.DoesNotContain(Thought, told, StringComparison.Ordinal);
    }

    /// <summary>Creates a running interview with a grade and a private note.</summary>
    private async Task<Round> Interviewed()
    {
        var state = await Round.WithPartner(database);
        await state.Clock(MockEventKind.Started);
        (await state.AddEvent(MockRole.Interviewer, MockEventKind.Marked, Mark)).Succeeded();
        (await state.Write(MockRole.Interviewer, MockDocument.Private, Thought)).Succeeded();
        return state;
    }

    private async Task<string> Download(Guid learner)
    {
        var told = new List<object>();
        foreach (var rows in database.Data.Export(learner).Values)
        {
            told.AddRange(await rows.ToListAsync(Learner.Cancel));
        }

        return JsonSerializer.Serialize(told);
    }
}

public sealed class SecretsOnSqlite(SqliteDatabase database) : SecretTests(database), IClassFixture<SqliteDatabase>;

public sealed class SecretsOnPostgreSql(PostgreSqlDatabase database)
    : SecretTests(database), IClassFixture<PostgreSqlDatabase>;
