using Interview.Mocks.Runs;
using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>A fix that the candidate chose, as a <see cref="FixChosen"/> event records it.</summary>
/// <param name="Drill">The drill's index.</param>
/// <param name="Option">The fix, or null for "None of these".</param>
/// <param name="OriginalRun">The drill's run, without the fix.</param>
public sealed record FixChoice(int Drill, FixOption? Option, string OriginalRun)
{
    internal const string NoneLabel = "None of these";

    public string Text => Option?.Text ?? NoneLabel;

    /// <summary>The run that shows the fix, if any. In a snapshot, its settings may repeat the original.</summary>
    public string? Run => Option?.Run is { } run && !RunComparer.LookTheSame(run, OriginalRun) ? run : null;

    /// <summary>The result, and whether it comes from a run.</summary>
    public string Outcome => Option switch
    {
        null => "I can't run your own fix, so I can't say whether it works.",
        { Holds: true } when Run is not null => "I ran it, and it holds.",
        { Holds: false } when Run is not null => "I ran it, and it fails.",
        { Holds: true } => "That works, but I haven't run it.",
        { Holds: false } => "That doesn't fix it. I haven't run it.",
    };

    /// <summary>Looks up the fix that was chosen, or returns null if the script has no such drill.</summary>
    public static FixChoice? Find(MockScript script, FixChosen chosen)
    {
        var drill = script.Drills.ElementAtOrDefault(chosen.Place.Number);
        if (drill is null)
        {
            return null;
        }

        return new(chosen.Place.Number, drill.Options.ElementAtOrDefault(chosen.Option), drill.Run);
    }

    /// <summary>Lists the choices in order. Only the first one counts.</summary>
    public static IReadOnlyList<FixChoice> ListForDrill(MockState state, int drill) =>
    [
        .. state.Session.Events.OfType<FixChosen>()
            .Select(chosen => Find(state.Script, chosen))
            .OfType<FixChoice>()
            .Where(choice => choice.Drill == drill),
    ];
}
