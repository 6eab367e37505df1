using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Upgrades.FrozenReports;

/// <summary>
/// Stores the report of each mock that only earlier rules can grade, and ends the mock if it's in progress. Those are
/// solo conversations, the steps of data format 7, and partners' sessions whose drills were fixed by editing settings.
/// </summary>
/// <remarks>It only adds events, and leaves the notes and drawings in their own rows.</remarks>
/// <param name="bank">The content, which only a host without pages lacks.</param>
internal sealed class Step11FrozenReports(ILogger<Step11FrozenReports> log, QuestionBank? bank = null) : IUpgradeStep
{
    /// <summary>What data formats 2 to 8 stored with the start of a session.</summary>
    private static readonly List<string> GradingVersions = ["", "2", "3"];

    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        if (bank is null)
        {
            return;
        }

        // A hiring team's rooms become live interviews in the next step.
        var ids = await db.MockSessions
            .Where(row => !row.IsAssessed && row.FrozenReport == null && row.ContentHash != null)
            .Where(row => db.MockEvents.Any(start => start.SessionId == row.Id
                && start.Kind == MockEventKind.Started
                && GradingVersions.Contains(start.Text)))
            .Select(row => row.Id)
            .ToListAsync(cancel);
        foreach (var id in ids)
        {
            await Conversion.Run(db, log, id, () => Convert(db, bank, id, cancel), cancel);
        }
    }

    private static async Task Convert(InterviewDb db, QuestionBank bank, Guid id, CancellationToken cancel)
    {
        var events = await db.MockEvents
            .Where(row => row.SessionId == id)
            .OrderBy(row => row.Number)
            .Select(row => new StoredMockEvent(row.Number, row.At, row.By, row.Kind, row.Text))
            .ToListAsync(cancel);

        // A timed exercise has no mock, and stores its own verdicts.
        if (await Load(db, bank, id, events, cancel) is not { } state)
        {
            return;
        }

        var conversion = new MockConversion(state, events);
        if (conversion is { Report: null, AddedEvents.Count: 0 })
        {
            return;
        }

        var number = await MockSessionStore.GetLastChange(db, id);
        foreach (var added in conversion.AddedEvents)
        {
            number++;
            db.MockEvents.Add(MockEventRow.Of(id, added with { Number = number, At = conversion.LastEventAt }));
        }

        var report = conversion.Report?.Serialize();
        await db.MockSessions.Where(row => row.Id == id).ExecuteUpdateAsync(
            rows => rows.SetProperty(row => row.FrozenReport, report).SetProperty(row => row.LastChange, number),
            cancel);
    }

    private static async Task<MockState?> Load(
        InterviewDb db, QuestionBank bank, Guid id, List<StoredMockEvent> events, CancellationToken cancel)
    {
        var row = await db.MockSessions.SingleAsync(row => row.Id == id, cancel);
        var documents = await db.MockPapers
            .Where(paper => paper.SessionId == id && paper.Paper != MockDocument.Private)
            .ToDictionaryAsync(paper => paper.Paper, paper => new DocumentText(paper.Text, paper.Number), cancel);
        var snapshots = await MockSnapshots.Load(db, [row], cancel);
        var session = new MockSession(
            id,
            row.Mock,
            row.Level,
            row.Minutes,
            MockRole.Candidate,
            row.InviteKey,
            HasPartner: row.InterviewerId is not null,
            row.ScheduledFor,
            row.CreatedAt,
            row.ShareKey,
            [.. events.Select(MockEventFormat.Parse)]);
        return MockState.Of(bank, session with { Snapshot = snapshots[id] }, documents);
    }
}
