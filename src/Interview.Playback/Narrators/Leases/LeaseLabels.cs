namespace Interview.Playback.Narrators.Leases;

/// <summary>The words in a lease's picture.</summary>
internal sealed record LeaseLabels(string Worker, string Store, string Data, bool ShowsTokens);
