using Interview.Mocks.Sessions;

namespace Interview.Data.Model;

/// <summary>An earlier version of a mock interview document.</summary>
internal sealed class MockVersionRow
{
    public required Guid SessionId { get; init; }

    public required MockDocument Paper { get; init; }

    /// <summary>The sequence number of the change that saved the text.</summary>
    public required int Number { get; init; }

    public required string Text { get; init; }

    /// <summary>When the version was overwritten.</summary>
    public required DateTimeOffset Until { get; init; }
}
