using System.Text.Json;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Upgrades.CandidateRooms;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Upgrades;

/// <summary>Turns each mock room in a candidate's report into an ended live interview with a frozen report.</summary>
/// <remarks>
/// Teams hosted these rooms up to data format 5, and a hosted room is deleted once it's converted. In format 2, a
/// member could also attach a practice mock, which stays with its two participants.
/// </remarks>
internal sealed partial class Step12CandidateRooms(
    IServiceProvider services, TimeProvider time, ILogger<Step12CandidateRooms> log) : IUpgradeStep
{
    private const int BatchSize = 100;

    /// <inheritdoc/>
    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        // A conversion deletes its link, so this query always finds the next batch.
        var batch = db.CandidateInterviews.OrderBy(link => link.SessionId).Take(BatchSize);
        while (await batch.ToListAsync(cancel) is { Count: > 0 } links)
        {
            var bank = services.GetService<QuestionBank>();
            foreach (var link in links)
            {
                var room = await StoredRoom.Load(db, link, cancel);
                var result = await Freeze(db, room, bank, cancel);
                await Replace(db, room, result with { Versions = await LoadVersions(db, room, cancel) }, cancel);
            }
        }

        // A hosted room that has lost its candidate must not turn into a practice mock, which shows its grades.
        await db.MockSessions.Where(row => row.IsAssessed).ExecuteDeleteAsync(cancel);
    }

    /// <summary>Returns null for an attached mock, which keeps its own versions.</summary>
    private static async Task<FrozenVersions?> LoadVersions(InterviewDb db, StoredRoom room, CancellationToken cancel)
    {
        if (room.Session is not { IsAssessed: true, CandidateId: { } author })
        {
            return null;
        }

        var rows = await db.MockVersions.Where(row => row.SessionId == room.Session.Id).ToListAsync(cancel);
        return rows.Count == 0 ? null : new FrozenVersions(author, rows);
    }

    /// <summary>An attached mock was closed to a member who could no longer review for the team.</summary>
    private static async Task RemoveFormerReviewer(InterviewDb db, StoredRoom room, CancellationToken cancel)
    {
        var id = room.Session.Id;
        if (await FrozenInterviews.QueryOwn(db, room.InterviewerId).AnyAsync(row => row.Id == id, cancel))
        {
            return;
        }

        var session = db.MockSessions.Where(row => row.Id == id);
        await MockSeats.MarkParticipantsChanged(db, session);
        await session.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.InterviewerId, (Guid?)null), cancel);
        await db.MockPapers.Where(row => row.SessionId == id && row.Paper == MockDocument.Private)
            .ExecuteDeleteAsync(cancel);
    }

    private async Task Replace(InterviewDb db, StoredRoom room, FrozenResult result, CancellationToken cancel)
    {
        var id = room.Session.Id;
        await using var transaction = await db.Database.BeginTransactionAsync(cancel);
        await db.CandidateInterviews.Where(link => link.SessionId == id).ExecuteDeleteAsync(cancel);
        await LearnerMocks.TryDelete(db, db.MockSessions.Where(row => row.Id == id && row.IsAssessed));
        db.LiveInterviews.Add(new LiveInterviewRow
        {
            Id = id,
            CandidateId = room.Link.CandidateId,
            SetId = Guid.Empty,
            Version = 0,
            Items = "[]",
            Key = LinkKey.Generate(),
            CreatedAt = room.Session.CreatedAt,
            CreatedBy = room.InterviewerId,
            StartedAt = room.Find("Started")?.At,
            EndedAt = room.Find("Ended")?.At ?? time.GetNow(),
            FrozenReport = result.Serialize(),
        });
        await db.SaveChangesAsync(cancel);
        if (!room.Session.IsAssessed)
        {
            await RemoveFormerReviewer(db, room, cancel);
        }

        await transaction.CommitAsync(cancel);
        db.ChangeTracker.Clear();
    }

    private async Task<FrozenResult> Freeze(
        InterviewDb db, StoredRoom room, QuestionBank? bank, CancellationToken cancel)
    {
        var documents = RoomDocuments.Freeze(room);
        try
        {
            documents = documents with { AnswerGrades = [.. await ListAnswerGrades(db, room.Link, cancel)] };
            if (bank is not null && room.FindMock(bank) is { } mock)
            {
                return new RoomReport(room, mock, bank).AddTo(documents);
            }
        }
        catch (Exception reason) when (reason is not OperationCanceledException
            && !DatabaseUnavailableException.IsCauseOf(reason))
        {
            RoomUnreadable(reason, room.Session.Id);
        }

        if (room.Session.IsAssessed)
        {
            return RoomDocuments.AddEvents(documents, room);
        }

        // The team couldn't open an attached session that had no report, such as a coding exercise.
        return new FrozenResult(documents.Report with { Sections = [] })
        {
            Notes = documents.Notes,
            PrivateNotes = documents.PrivateNotes,
            AnswerGrades = documents.AnswerGrades,
        };
    }

    /// <summary>Lists how well the candidate explained the test answers that the interview opened with.</summary>
    private async Task<List<string>> ListAnswerGrades(
        InterviewDb db, CandidateInterviewRow link, CancellationToken cancel)
    {
        if (link.OpenerMarks is null)
        {
            return [];
        }

        var grades = JsonSerializer.Deserialize<SortedDictionary<int, string>>(link.OpenerMarks)!;
        var candidate = await db.Candidates.SingleAsync(row => row.Id == link.CandidateId, cancel);
        var assessment = await db.Assessments.SingleAsync(row => row.Id == candidate.AssessmentId, cancel);
        var session = db.Sessions.Where(row => row.Id == candidate.SessionId).Select(row => row.Id);
        var attempts = await services.GetRequiredService<GradedAttempts>().Load(db, assessment, session, cancel);
        var titles = attempts.SelectMany(attempt => attempt.Items)
            .ToDictionary(item => item.Index, item => item.Question.Title);
        var lines = new List<string>();
        foreach (var (index, grade) in grades)
        {
            var label = grade switch
            {
                "Explained" => "Explained it",
                "Partly" => "Partly",
                _ => "Couldn't explain it",
            };
            lines.Add($"{index + 1}. {titles.GetValueOrDefault(index, "Their answer")}: {label}");
        }

        return lines;
    }

    [LoggerMessage(LogLevel.Warning, "Interview {Id} couldn't be read, so its report has no scores.")]
    private partial void RoomUnreadable(Exception reason, Guid id);
}
