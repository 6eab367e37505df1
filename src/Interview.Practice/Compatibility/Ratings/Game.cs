using System.Runtime.InteropServices;

namespace Interview.Practice.Ratings;

/// <summary>An answer modeled as a Glicko-2 game between a learner and a question.</summary>
/// <param name="Opponent">The opponent's rating before the game.</param>
/// <param name="Score">The player's score, from 0 to 1. The opponent gets the remainder.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Game(Rating Opponent, double Score);
