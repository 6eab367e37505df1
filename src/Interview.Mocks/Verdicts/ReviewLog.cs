using Interview.Mocks.Sessions;

namespace Interview.Mocks.Verdicts;

/// <summary>What's added to a session after its end: its result, and an AI's critique.</summary>
/// <remarks>
/// Each is a <see cref="MockEventKind.Reviewed"/> event with a tag, a space, and JSON. The latest wins.
/// </remarks>
public sealed class ReviewLog(IEnumerable<MockEvent> events)
{
    private const string CritiqueTag = "model";
    private const string ResultTag = "result";

    private readonly ILookup<string, MockEvent> _eventsByTag = events
        .Where(mockEvent => mockEvent.Kind == MockEventKind.Reviewed)
        .ToLookup(mockEvent => mockEvent.Text.Split(' ', 2)[0], StringComparer.Ordinal);

    /// <summary>The critique, or null if the candidate hasn't added one.</summary>
    public Critique? Critique => field ??= ReadLast<Critique>(CritiqueTag);

    /// <summary>The result after the last change; null before the first one.</summary>
    public MockResult? Result => field ??= ReadLast<MockResult>(ResultTag);

    /// <summary>The time of the first result, or null if there is none.</summary>
    public DateTimeOffset? SettledAt => _eventsByTag[ResultTag].FirstOrDefault()?.At;

    /// <summary>When the weakest questions were answered again, or null.</summary>
    public DateTimeOffset? RedoneAt => Result is { IsRedone: true } ? _eventsByTag[ResultTag].Last().At : null;

    public static NewMockEvent CreateEvent(Critique critique) => CreateEvent(MockRole.Candidate, CritiqueTag, critique);

    public static NewMockEvent CreateEvent(MockResult result) => CreateEvent(MockRole.Interviewer, ResultTag, result);

    private static NewMockEvent CreateEvent<T>(MockRole by, string tag, T payload) =>
        new(by, MockEventKind.Reviewed, $"{tag} {EventJson.Write(payload)}");

    private T? ReadLast<T>(string tag)
        where T : class =>
        _eventsByTag[tag].LastOrDefault() is { } last ? EventJson.Read<T>(last.Text[tag.Length..]) : null;
}
