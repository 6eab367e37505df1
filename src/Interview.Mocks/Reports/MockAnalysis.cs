using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Listening;

namespace Interview.Mocks.Reports;

/// <summary>The part of a report that reads everything the candidate wrote. It's computed on first use.</summary>
/// <remarks>
/// Requests can share it while the session is unchanged. Each passes in its own copy of the session, which takes far
/// more
/// memory than the result. Concurrent requests may both compute it, with the same result.
/// </remarks>
public sealed class MockAnalysis
{
    private IReadOnlyList<ImmutableArray<PointSuggestion>>? _suggestions;

    /// <summary>Suggests to the graders which rubric points were made in each stage.</summary>
    public IReadOnlyList<ImmutableArray<PointSuggestion>> GetSuggestions(MockState state) =>
        _suggestions ??= SuggestPoints(state);

    private static List<ImmutableArray<PointSuggestion>> SuggestPoints(MockState state)
    {
        var texts = state.Written.Select(document => document.Text)
            .Concat(state.Lines.Where(line => line.IsCandidates).Select(line => line.Words));
        var listener = new AnswerListener(state.Bank, string.Join('\n', texts));
        return [.. state.Mock.Stages.Select((_, stage) => listener.Suggest(state.Mock, stage))];
    }
}
