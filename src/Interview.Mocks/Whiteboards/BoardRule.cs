using Interview.Questions.Scripts;

namespace Interview.Mocks.Whiteboards;

/// <summary>A question that a drawing raises.</summary>
/// <param name="Name">Its name, which is stored.</param>
/// <param name="Finds">Finds each match in a drawing, as the boxes that fill {0} and {1} in the questions.</param>
/// <param name="Ask">The question.</param>
/// <param name="OrAsk">Another way to ask, for another round.</param>
/// <param name="FollowUp">The follow-up question if the answer misses the point.</param>
/// <param name="Point">The comma-separated phrases that identify a good answer.</param>
internal sealed record BoardRule(
    string Name,
    Func<BoardGraph, IEnumerable<BoardNode[]>> Finds,
    string Ask,
    string OrAsk,
    string FollowUp,
    string Point)
{
    /// <summary>Whether the rule is skipped at mid-level and prioritized at staff level.</summary>
    public bool IsSenior { get; init; }

    /// <summary>Whether the rule detects a flaw in the drawing itself, which earlier remarks can't excuse.</summary>
    public bool IsFlaw { get; init; }

    public Phrases AnswerPhrases { get; } = new(Point.Split(", "));
}
