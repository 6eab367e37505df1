using Interview.Data.Mocks;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;

namespace Interview.Data.Tests.Mocks;

/// <summary>A test driver for a mock interview and its participants.</summary>
internal sealed class Round
{
    private readonly Database _database;

    private Round(Database database, Guid id, Guid candidate, Guid interviewer)
    {
        (_database, Id, Candidate, Interviewer) = (database, id, candidate, interviewer);
    }

    public Guid Id { get; }

    public Guid Candidate { get; }

    /// <summary>The interviewer, who is also the candidate in a solo mock.</summary>
    public Guid Interviewer { get; }

    public static async Task<Round> Alone(Database database)
    {
        var person = await database.Visitors.Create(Learner.Cancel);
        var sessions = database.Mocks;
        var id = await sessions.Create(person, "chat", InterviewLevel.Senior, 45, partner: null, Learner.Cancel);
        return new Round(database, id, person, person);
    }

    public static async Task<Round> WithPartner(Database database)
    {
        var candidate = await database.Visitors.Create(Learner.Cancel);
        return await Between(database, candidate, await database.Visitors.Create(Learner.Cancel));
    }

    public static async Task<Round> Between(Database database, Guid candidate, Guid interviewer)
    {
        var sessions = database.Mocks;
        var id = await sessions.Create(
            candidate, "chat", InterviewLevel.Senior, 45, new Partner(MockRole.Candidate), Learner.Cancel);
        var key = (await sessions.Find(candidate, id, Learner.Cancel))!.InviteKey!;
        Assert.Equal(id, await database.MockInvitations.Join(interviewer, key, Learner.Cancel));
        return new Round(database, id, candidate, interviewer);
    }

    public Guid Person(MockRole role) => role == MockRole.Candidate ? Candidate : Interviewer;

    public Task<Result<Done>> AddEvent(MockEvent next) =>
        _database.Mocks.Add(Person(next.By), Id, _ => [next], Learner.Cancel);

    /// <summary>Adds the event that has a stored form.</summary>
    public Task<Result<Done>> AddEvent(MockRole by, MockEventKind kind, string text = "") =>
        AddEvent(MockEventFormat.Parse(new StoredMockEvent(Number: 0, At: default, by, kind, text)));

    /// <summary>The interviewer starts, stops or ends the clock.</summary>
    public async Task Clock(params MockEventKind[] kinds)
    {
        foreach (var kind in kinds)
        {
            (await AddEvent(MockRole.Interviewer, kind)).Succeeded();
        }
    }

    public async Task<MockSession> SeenBy(MockRole role) =>
        await _database.Mocks.Find(
            Person(role), Id, Learner.Cancel) ?? throw new InvalidOperationException("no interview");

    /// <summary>Saves a document, either unconditionally or based on a given version.</summary>
    public Task<Result<DocumentText>> Write(
        MockRole by, MockDocument paper, string text, int? basedOn = null) =>
        _database.MockDocuments.Write(Person(by), Id, paper, text, basedOn, Learner.Cancel);

    public async Task<IReadOnlyDictionary<MockDocument, DocumentText>> PapersOf(MockRole role) =>
        await _database.MockDocuments.Load(await SeenBy(role), cancel: Learner.Cancel);
}
