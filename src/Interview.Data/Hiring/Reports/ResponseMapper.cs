using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Data.Hiring.Reports;

/// <summary>Maps a response from one text of a question to another, for scoring.</summary>
internal static class ResponseMapper
{
    /// <summary>
    /// Returns the equivalent response to the corrected question. Null if it refers to a removed part, or if the answer
    /// key requires a part that the candidate never saw.
    /// </summary>
    /// <param name="asked">The variant that was asked.</param>
    /// <param name="corrected">The same variant of the corrected text.</param>
    /// <param name="pairs">The stored pairs of parts, from old to new index.</param>
    public static string? Map(string response, Question asked, Question corrected, IReadOnlyDictionary<int, int> pairs)
    {
        var match = PartMatch.Restore(asked, corrected, pairs);
        var parts = new PartMap(asked, match.Indexes, match.NewPartCount);
        var mapped = QuestionKinds.Get(corrected).MapResponse(corrected, response, parts);
        return mapped is null ? null : corrected.Read(mapped).Response;
    }
}
