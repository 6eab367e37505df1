using System.ComponentModel;
using System.Runtime.InteropServices;

namespace Interview.Practice.Ratings;

/// <summary>
/// An answer modeled as a Glicko-2 game between a learner and a question.
/// Superseded by the app's <c>TopicEstimates</c>, which isn't public.
/// </summary>
/// <param name="Opponent">The opponent's rating before the game.</param>
/// <param name="Score">The player's score, from 0 to 1. The opponent gets the remainder.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
[StructLayout(LayoutKind.Auto)]
public readonly record struct Game(Rating Opponent, double Score);
