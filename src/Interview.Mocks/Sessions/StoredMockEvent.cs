namespace Interview.Mocks.Sessions;

/// <summary>A <see cref="MockEvent"/> as the database and the downloads have it.</summary>
/// <param name="Text">The payload. <see cref="MockEventFormat"/> has its format for each kind.</param>
public sealed record StoredMockEvent(int Number, DateTimeOffset At, MockRole By, MockEventKind Kind, string Text);
