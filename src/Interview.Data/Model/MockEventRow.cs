using Interview.Mocks.Sessions;

namespace Interview.Data.Model;

/// <summary>An immutable event in a mock interview.</summary>
internal sealed class MockEventRow
{
    public required Guid SessionId { get; init; }

    public required int Number { get; init; }

    public required DateTimeOffset At { get; init; }

    public required MockRole By { get; init; }

    public required MockEventKind Kind { get; init; }

    public required string Text { get; init; }

    public static MockEventRow Of(Guid session, MockEvent mockEvent)
    {
        var stored = MockEventFormat.Write(mockEvent);
        return new MockEventRow
        {
            SessionId = session,
            Number = stored.Number,
            At = stored.At,
            By = stored.By,
            Kind = stored.Kind,
            Text = stored.Text,
        };
    }

    public MockEvent ToEvent() => MockEventFormat.Parse(new StoredMockEvent(Number, At, By, Kind, Text));
}
