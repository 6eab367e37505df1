using System.Collections.Immutable;
using Interview.Data.Hiring.Interviewing;
using Interview.Mocks.Reports;

namespace Interview.Data.Hiring.Records;

/// <summary>What was typed and drawn in a frozen interview, without its grades, for a candidate's file.</summary>
/// <param name="Drawings">The whiteboards as JSON. One that wasn't drawn on is empty.</param>
public sealed record CandidateFileWork(ImmutableArray<FrozenLine> Text, ImmutableArray<string> Drawings)
{
    internal static CandidateFileWork Of(FrozenInterview interview) =>
        new(interview.Result.CandidateText, [interview.Result.Drawing, interview.Result.LateDrawing]);
}
