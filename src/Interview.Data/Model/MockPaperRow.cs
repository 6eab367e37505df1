using Interview.Mocks.Sessions;

namespace Interview.Data.Model;

/// <summary>The current text of a mock interview document.</summary>
internal sealed class MockPaperRow
{
    public required Guid SessionId { get; init; }

    public required MockDocument Paper { get; init; }

    public required string Text { get; init; }

    /// <summary>The last text saved after the interview ended, if any. It's never graded.</summary>
    public string? LateText { get; init; }

    /// <summary>The sequence number of the change that saved the text.</summary>
    public required int Number { get; init; }
}
