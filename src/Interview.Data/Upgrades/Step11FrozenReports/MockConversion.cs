using System.Text.Json.Nodes;
using Interview.Data.Upgrades.FrozenReports.Grading;
using Interview.Mocks.Conversation;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Mocks.Verdicts;

namespace Interview.Data.Upgrades.FrozenReports;

/// <summary>What the upgrade adds to one session.</summary>
internal sealed class MockConversion
{
    /// <summary>Since data format 7, no built-in interviewer has taken over after this remark.</summary>
    private const string PartnerLeftRemark = "Talk: Your partner's gone.";

    public MockConversion(MockState state, IReadOnlyList<StoredMockEvent> events)
    {
        var session = state.Session;
        LastEventAt = session.Events[^1].At;
        if (CritiqueText.Rewrite(state, events) is { } critique)
        {
            AddedEvents.Add(new CritiqueAdded(new Critique(critique)));
        }

        MockResult? unfinishedResult = null;
        if (StepsReport.IsFormat7(events))
        {
            var steps = new StepsReport(state, events);
            Report = steps.Write();
            unfinishedResult = steps.SumUpUnfinished();
        }
        else if (NeedsEarlierRules(new OldMock(state, events)))
        {
            Report = new ConversationReport(new OldMock(state, events)).Write();
        }

        if (Report is null)
        {
            return;
        }

        if (!session.IsEnded)
        {
            AddedEvents.Add(new MockEnded(MockRole.Interviewer));
        }

        if ((unfinishedResult ?? RewriteResult(events)) is { } result)
        {
            AddedEvents.Add(new ResultRecorded(result));
        }
    }

    /// <summary>The report, or null if the current rules show the session as it was.</summary>
    public FrozenReport? Report { get; }

    public List<MockEvent> AddedEvents { get; } = [];

    /// <summary>The time of the added events, so that an abandoned session's clock doesn't run until today.</summary>
    public DateTimeOffset LastEventAt { get; }

    private static bool NeedsEarlierRules(OldMock oldMock)
    {
        if (oldMock.Session.IsAlone)
        {
            return !oldMock.Session.HasSteps && !CanContinueWithoutPartner(oldMock);
        }

        return oldMock.IsLegacy && oldMock.GetLines(OldCueKind.Run).Any();
    }

    private static bool CanContinueWithoutPartner(OldMock oldMock) =>
        oldMock is { Session.IsEnded: false, HasEarlierRules: false }
        && oldMock.Events.Any(entry => entry is { Kind: MockEventKind.Remarked, Text: PartnerLeftRemark })
        && SoloMock.CanContinue(oldMock.Current);

    /// <summary>The stored result in the form that Progress and the plan read, or null if it has that form.</summary>
    private static MockResult? RewriteResult(IReadOnlyList<StoredMockEvent> events)
    {
        var prefix = $"{OldReviewLog.ResultTag} ";
        var stored = events.LastOrDefault(mockEvent =>
            mockEvent.Kind == MockEventKind.Reviewed && mockEvent.Text.StartsWith(prefix, StringComparison.Ordinal));
        if (stored is null)
        {
            return null;
        }

        var json = stored.Text[prefix.Length..];
        var result = EventJson.Read<MockResult>(json);
        if ((bool?)JsonNode.Parse(json)!["isAssistantLed"] == true)
        {
            return result with { HasAssistant = true };
        }

        // A frozen session has no steps to redo.
        var next = result.Next.RemoveAll(step => step.Kind == MockNextStepKind.Redo);
        return result.IsRedone || next.Length == result.Next.Length ? null : result with { Next = next };
    }
}
