namespace Interview.Web.Shared.Scheduling;

/// <summary>The scheduler has no room for a job. The message is written for the visitor.</summary>
internal sealed class QueueFullException(string message) : Exception(message);
