using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>A queued message or timer event.</summary>
/// <param name="Kind">A message or a timer.</param>
/// <param name="Process">The process index.</param>
/// <param name="From">The message's sender, or the timer ID.</param>
/// <param name="Message">The message.</param>
/// <param name="Ticket">
/// For a timer, a version that identifies stale entries. For a message, its send event or -1.
/// </param>
/// <param name="IsLost">Whether the message is lost on the way.</param>
/// <param name="HasCopy">Whether a copy of the message follows it.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Pending<TMessage>(
    InputKind Kind, int Process, int From, TMessage Message, int Ticket, bool IsLost, bool HasCopy);
