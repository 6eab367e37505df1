namespace Interview.Playback.Steering;

/// <summary>An action that the user can trigger, or one that's disabled.</summary>
/// <param name="Kind">The kind of action.</param>
/// <param name="Name">The label in the list of choices.</param>
/// <param name="Node">The node that it happens at; null where it has none.</param>
public sealed record SteeringChoice(SteeringChoiceKind Kind, string Name, string? Node)
{
    /// <summary>The URL that applies the choice, or null if it's disabled.</summary>
    public string? Address { get; init; }

    /// <summary>The reason that the choice is disabled, or null if it's enabled.</summary>
    public string? Refusal { get; init; }

    /// <summary>The send event number of the message that the choice affects, if any.</summary>
    public int? Message { get; init; }
}

/// <summary>The kinds of choices, in display order.</summary>
public enum SteeringChoiceKind
{
    Deliver,
    Step,
    Restart,
    Heal,
    Crash,
    Cut,
    Drop,
    Delay,
}

/// <summary>A message that's in flight.</summary>
/// <param name="Message">The number of the event that sent it.</param>
/// <param name="From">Its sender.</param>
/// <param name="To">Its receiver.</param>
/// <param name="Label">What it says, in a few words.</param>
/// <param name="Sentence">The description of the send event.</param>
/// <param name="IsLate">Whether the reader has delayed it.</param>
public sealed record InFlightMessage(int Message, string From, string To, string Label, string Sentence, bool IsLate);
