namespace Interview.Benchmarks.Circuits;

/// <summary>A script of user actions on an interactive page.</summary>
/// <param name="Load">Performs any setup and loads the page.</param>
/// <param name="ChooseAct">Chooses the next action from what the page shows, or null for one in the browser.</param>
internal sealed record Walk(
    string Name, Func<Visitor, CancellationToken, Task<LivePage>> Load, Func<Circuit, Act?> ChooseAct)
{
    /// <summary>An event that every page listens to once it's interactive.</summary>
    public const string FirstEvent = "onclick";

    private const string CheckEvent = "onanswersubmit";

    private static readonly Act Submit = new("onsubmit");

    /// <summary>Checks one option after another until the answer is revealed, so most first tries miss.</summary>
    public static Walk Quiz { get; } = new(
        "quiz", (visitor, cancel) => visitor.StartQuiz("practice", cancel), ChooseQuizAct);

    /// <summary>Picks the first option, which is saved immediately, and continues.</summary>
    public static Walk Exam { get; } = new(
        "exam",
        (visitor, cancel) => visitor.StartQuiz("exam", cancel),
        circuit => circuit.EventCount % 2 == 0 ? Pick(0) : Submit);

    /// <summary>The counter of the empty template.</summary>
    public static Walk Counter { get; } = new(
        "empty template's counter", (visitor, cancel) => visitor.Load("/counter", cancel), _ => new Act("onclick"));

    private static Act Pick(int option) => new("onchange", option, """{"value":"1"}""");

    private static Act? ChooseQuizAct(Circuit circuit)
    {
        var screen = circuit.Screen;
        if (screen.IsRevealed)
        {
            return Submit;
        }

        screen.HasSelection = !screen.HasSelection;

        // Releases up to 1.1.0 send each selection.
        if (!circuit.ListensTo(CheckEvent))
        {
            return screen.HasSelection ? Pick(screen.Tries) : Submit;
        }

        return screen.HasSelection ? null : new Act(CheckEvent, Details: $$"""{"selection":"{{screen.Tries}}"}""");
    }
}
