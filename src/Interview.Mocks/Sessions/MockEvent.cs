using System.Globalization;

namespace Interview.Mocks.Sessions;

/// <summary>An entry in a mock interview's event log.</summary>
/// <param name="Number">The sequence number, which increases with each change to the interview.</param>
/// <param name="At">The time of the event.</param>
/// <param name="By">The participant who caused the event.</param>
/// <param name="Kind">The event type.</param>
/// <param name="Text">The payload, whose format depends on the <see cref="MockEventKind"/>.</param>
public sealed record MockEvent(int Number, DateTimeOffset At, MockRole By, MockEventKind Kind, string Text)
{
    /// <summary>The zero-based index of the stage that this event starts, or null for other events.</summary>
    public int? Stage => Kind == MockEventKind.Stage ? int.Parse(Text, CultureInfo.InvariantCulture) : null;
}

/// <summary>An event to append to a mock interview's log.</summary>
/// <param name="By">The participant who caused the event.</param>
/// <param name="Kind">The event type.</param>
/// <param name="Text">The payload, whose format depends on the <see cref="MockEventKind"/>.</param>
public sealed record NewMockEvent(MockRole By, MockEventKind Kind, string Text = "");
