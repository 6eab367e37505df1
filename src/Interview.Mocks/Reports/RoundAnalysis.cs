using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Listening;
using Interview.Mocks.Prompts;
using Interview.Mocks.Verdicts;

namespace Interview.Mocks.Reports;

/// <summary>The parts of a report that read everything the candidate wrote. Each is computed on first use.</summary>
/// <remarks>
/// Requests can share it while the round is unchanged. Each passes in its own copy of the round, which takes far more
/// memory than the results. Concurrent requests may both compute a part, with the same result.
/// </remarks>
internal sealed class RoundAnalysis
{
    private RoundVerdict? _verdict;
    private IReadOnlyList<ImmutableArray<PointSuggestion>>? _suggestions;
    private string? _prompt;

    public RoundVerdict GetVerdict(Round round) => _verdict ??= RoundVerdict.Load(round, new(round.Session.Events));

    /// <summary>Suggests to the graders which rubric points were made in each stage.</summary>
    public IReadOnlyList<ImmutableArray<PointSuggestion>> GetSuggestions(Round round) =>
        _suggestions ??= SuggestPoints(round);

    /// <summary>Gets the prompt for the candidate's own AI assistant.</summary>
    public string GetPrompt(Round round) => _prompt ??= ReviewPrompt.BuildText(round);

    private static List<ImmutableArray<PointSuggestion>> SuggestPoints(Round round)
    {
        var texts = round.Written.Select(document => document.Text)
            .Concat(round.Lines.Where(line => line.IsCandidates).Select(line => line.Words));
        var listener = new AnswerListener(round.Bank, string.Join('\n', texts));
        return [.. round.Mock.Stages.Select((_, stage) => listener.Suggest(round.Mock, stage))];
    }
}
