using Interview.Benchmarks.Apps;

namespace Interview.Benchmarks;

/// <summary>
/// Runs a measurement and yields each result when it's ready. Canceling stops any processes that it started.
/// </summary>
internal delegate IAsyncEnumerable<Figure> Measurement(PublishedApps apps, CancellationToken cancel);
