using Interview.Data.Hiring.Assessing;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring;

/// <summary>A test driver for a candidate's attempt.</summary>
internal sealed record Attempt(Database Database, Guid Browser, Guid Candidate, Seat Seat)
{
    public static async Task<Attempt> Start(Database database, string key)
    {
        var browser = await database.Visitors.Create(Learner.Cancel);
        var candidate = (await database.Seats.Start(key, browser, Learner.Cancel)).Succeeded();
        var seat = (await database.Seats.Find(browser, candidate, Learner.Cancel))!;
        return new Attempt(database, browser, candidate, seat);
    }

    public Task<Result<RecordedAnswer>> Answers(int index, string text, int attempt = 1)
    {
        var submission = new Submission(Seat.Learner, Seat.Session, index, attempt, text, Confidence: null);
        return Database.Sessions.Answer(submission, Learner.Cancel);
    }

    public Task<Result<Done>> Submits() => Database.Sessions.Finish(Seat.Learner, Seat.Session, Learner.Cancel);
}
