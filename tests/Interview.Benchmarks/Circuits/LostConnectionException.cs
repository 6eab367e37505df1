namespace Interview.Benchmarks.Circuits;

/// <summary>Thrown when a circuit's connection is lost. A browser would reload the page.</summary>
internal sealed class LostConnectionException(string message) : NotMeasuredException(message);
