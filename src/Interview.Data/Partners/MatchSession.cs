using Interview.Data.Model;

namespace Interview.Data.Partners;

/// <summary>A session of a match and its status.</summary>
/// <param name="Id">The mock interview.</param>
/// <param name="Candidate">The candidate's seat.</param>
/// <param name="IsStarted">Whether its clock was started.</param>
/// <param name="IsEnded">Whether it's over.</param>
/// <param name="IsAlone">Whether the app has taken over.</param>
internal sealed record MatchSession(Guid Id, MatchSeatRow Candidate, bool IsStarted, bool IsEnded, bool IsAlone);
