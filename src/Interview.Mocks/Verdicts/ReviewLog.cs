using Interview.Mocks.Sessions;

namespace Interview.Mocks.Verdicts;

/// <summary>What's added to a session after its end: its result, and an AI's critique.</summary>
public sealed class ReviewLog(IEnumerable<MockEvent> events)
{
    private readonly List<ResultRecorded> _results = [.. events.OfType<ResultRecorded>()];

    /// <summary>The latest critique, or null if the candidate hasn't added one.</summary>
    public Critique? Critique { get; } = events.OfType<CritiqueAdded>().LastOrDefault()?.Critique;

    /// <summary>The result after the last change; null before the first one.</summary>
    public MockResult? Result => _results.LastOrDefault()?.Result;

    /// <summary>The time of the first result, or null if there is none.</summary>
    public DateTimeOffset? SettledAt => _results.FirstOrDefault()?.At;

    /// <summary>When the weakest questions were answered again, or null.</summary>
    public DateTimeOffset? RedoneAt => Result is { IsRedone: true } ? _results[^1].At : null;
}
