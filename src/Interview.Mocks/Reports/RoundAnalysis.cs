using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Listening;

namespace Interview.Mocks.Reports;

/// <summary>The part of a report that reads everything the candidate wrote. It's computed on first use.</summary>
/// <remarks>
/// Requests can share it while the round is unchanged. Each passes in its own copy of the round, which takes far more
/// memory than the result. Concurrent requests may both compute it, with the same result.
/// </remarks>
public sealed class RoundAnalysis
{
    private IReadOnlyList<ImmutableArray<PointSuggestion>>? _suggestions;

    /// <summary>Suggests to the graders which rubric points were made in each stage.</summary>
    public IReadOnlyList<ImmutableArray<PointSuggestion>> GetSuggestions(Round round) =>
        _suggestions ??= SuggestPoints(round);

    private static List<ImmutableArray<PointSuggestion>> SuggestPoints(Round round)
    {
        var texts = round.Written.Select(document => document.Text)
            .Concat(round.Lines.Where(line => line.IsCandidates).Select(line => line.Words));
        var listener = new AnswerListener(round.Bank, string.Join('\n', texts));
        return [.. round.Mock.Stages.Select((_, stage) => listener.Suggest(round.Mock, stage))];
    }
}
