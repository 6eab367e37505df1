using System.Collections.Immutable;
using System.Text.Json;

namespace Interview.Data.Teams.Reports;

/// <summary>How a reviewer marks an answer in the candidate's own words.</summary>
/// <param name="Place">The question's place in the attempt, from 0.</param>
/// <param name="Found">The places of the rubric's points that the answer makes, from 0.</param>
public sealed record ReviewMark(int Place, ImmutableArray<int> Found)
{
    internal static ImmutableArray<ReviewMark> Read(string json) =>
        JsonSerializer.Deserialize<ImmutableArray<ReviewMark>>(json);

    internal static string Written(IEnumerable<ReviewMark> marks) => JsonSerializer.Serialize(marks);
}
