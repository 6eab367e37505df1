using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Mocks.Whiteboards;

namespace Interview.Mocks.Designs;

/// <summary>A run of the candidate's drawing. It's stored as words, so later capacities don't change it.</summary>
/// <param name="Result">The worst finding or the bottleneck, and then its arithmetic.</param>
/// <param name="Unjudged">A line for each thing that the run didn't judge.</param>
public sealed record RecordedRun(string Result, string Unjudged)
{
    /// <summary>Keeps the names on the largest board within an event's size limit.</summary>
    private const int MaxUnjudgedLength = 1500;

    public static IReadOnlyList<RecordedRun> List(MockState state) =>
        [.. ListEvents(state).Select(ran => ran.Run).OfType<RecordedRun>()];

    /// <summary>Whether the last run was of the drawing as it is now. Moving a box isn't a change.</summary>
    public static bool IsCurrent(MockState state) =>
        ListEvents(state).LastOrDefault()?.Hash == Hash(state.Board);

    /// <summary>The hash that a run of this drawing stores.</summary>
    public static string Hash(Whiteboard board) =>
        DrawingFields.Hash(board, board.Confirmations.OrderBy(field => field.Key, StringComparer.Ordinal));

    /// <summary>Whether the last run ruled the drawing out.</summary>
    public static bool HasFailed(MockState state) => ListEvents(state).LastOrDefault() is { HasFailed: true };

    /// <summary>Runs the stored drawing. If the result is the same, only the drawing's hash is recorded.</summary>
    public static MockEvent[] Record(MockState state)
    {
        if (!state.CanRunDesign || IsCurrent(state))
        {
            return [];
        }

        var result = DrawingRun.Create(state.Bank, state.Mock, state.GetDocumentText(MockDocument.Board));
        if (result.Outcome == DrawingOutcome.Unread)
        {
            return [];
        }

        var unjudged = string.Concat(DesignText.DescribeUnusedBoxes(result.Model));
        var detail = result.Outcome == DrawingOutcome.Fails ? result.Detail : "That isn't a pass.";
        var run = new RecordedRun($"{result.Summary}\n{detail}", Truncate(unjudged));
        var isSame = List(state) is [.., var last] && run == last;
        return [new DrawingRan(Hash(state.Board), result.Outcome != DrawingOutcome.Fits, isSame ? null : run)];
    }

    private static IEnumerable<DrawingRan> ListEvents(MockState state) =>
        state.Lines.Select(line => line.Event).OfType<DrawingRan>();

    private static string Truncate(string unjudged)
    {
        var truncated = string.Concat(unjudged.EnumerateRunes().Take(MaxUnjudgedLength));
        return truncated == unjudged ? unjudged : $"{truncated}… and more.";
    }
}
