namespace Interview.Benchmarks;

/// <summary>Thrown when a measurement can't run or fails. The message gives the cause and the fix.</summary>
internal class NotMeasuredException(string message) : Exception(message);
