using System.Text.Json.Serialization;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>The score of one stage of a frozen interview.</summary>
/// <param name="Name">The stage's name in downloads.</param>
/// <param name="Title">The stage's name on pages.</param>
/// <param name="Met">The number of rubric points that were met.</param>
/// <param name="Graded">The number of rubric points that were graded.</param>
public sealed record FrozenStageScore(string Name, string Title, int Met, int Graded)
{
    /// <summary>The score in words.</summary>
    [JsonIgnore]
    public string Text => Graded == 0 ? "not graded" : $"{Met} of {Graded} points";
}
