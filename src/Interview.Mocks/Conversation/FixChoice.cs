using System.Globalization;
using Interview.Mocks.Runs;
using Interview.Mocks.Sessions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Conversation;

/// <summary>A fix that the candidate chose, stored as a <see cref="MockEventKind.Repaired"/> event.</summary>
/// <param name="Drill">The drill's index.</param>
/// <param name="Option">The fix, or null for "None of these".</param>
/// <param name="OriginalRun">The drill's run, without the fix.</param>
public sealed record FixChoice(int Drill, FixOption? Option, string OriginalRun)
{
    internal const string NoneLabel = "None of these";

    private const string Tag = "option";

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

    internal static NewMockEvent CreateEvent(MockPlace place, int option) =>
        new(MockRole.Candidate, MockEventKind.Repaired, FormattableString.Invariant($"{place} {Tag} {option}"));

    public static FixChoice? Parse(MockScript script, MockEvent mockEvent)
    {
        if (mockEvent.Kind != MockEventKind.Repaired)
        {
            return null;
        }

        if (mockEvent.Text.Split(' ') is not [var position, Tag, var option])
        {
            return null;
        }

        if (MockPlace.Read(position) is not { } place)
        {
            return null;
        }

        var drill = script.Drills.ElementAtOrDefault(place.Number);
        if (drill is null || !int.TryParse(option, CultureInfo.InvariantCulture, out var index))
        {
            return null;
        }

        return new(place.Number, drill.Options.ElementAtOrDefault(index), drill.Run);
    }

    /// <summary>Lists the choices in order. Only the first one counts.</summary>
    public static IReadOnlyList<FixChoice> ListForDrill(MockState state, int drill) =>
    [
        .. state.Session.Events.Select(mockEvent => Parse(state.Script, mockEvent))
            .OfType<FixChoice>()
            .Where(choice => choice.Drill == drill),
    ];
}
