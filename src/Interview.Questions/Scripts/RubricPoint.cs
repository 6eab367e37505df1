using System.Collections.Immutable;

namespace Interview.Questions.Scripts;

/// <summary>A rubric point, and the rules for detecting it in a candidate's answers.</summary>
/// <param name="Stage">Its stage, from 0.</param>
/// <param name="Number">Its index in the stage, from 0.</param>
/// <param name="Text">What a good candidate does.</param>
public sealed record RubricPoint(int Stage, int Number, string Text)
{
    /// <summary>The phrases that satisfy the point.</summary>
    public Phrases Heard { get; init; } = Phrases.None;

    /// <summary>The estimates that together satisfy the point.</summary>
    public ImmutableArray<ExpectedNumber> Numbers { get; init; } = [];

    /// <summary>The IDs of the clarifying questions, any one of which satisfies the point.</summary>
    public ImmutableArray<string> Intents { get; init; } = [];

    /// <summary>The part of a drill's answer that satisfies the point, or null if none does.</summary>
    public DrillPart? Drills { get; init; }

    /// <summary>The deep dive that it belongs to, from 0; null if it belongs to the whole stage.</summary>
    public int? Dive { get; init; }

    /// <summary>The question to ask while the point is unmet, or null if there is none.</summary>
    public string? Ask { get; init; }

    /// <summary>How a strong candidate makes the point, if the file says.</summary>
    public string? Model { get; init; }

    /// <summary>What a good answer to <see cref="Ask"/> says, one thing each.</summary>
    public ImmutableArray<string> Checks { get; init; } = [];

    /// <summary>The topic to recommend if the point is missed, or null if there is none.</summary>
    public string? Read { get; init; }
}

/// <summary>Something that an interviewer objects to.</summary>
/// <param name="Text">What the candidate does.</param>
/// <param name="Ask">The objection, as a question.</param>
/// <param name="Open">A good answer to it, in the candidate's words.</param>
/// <param name="Read">The topic to recommend.</param>
public sealed record RedFlag(string Text, string Ask, string Open, string Read)
{
    /// <summary>Whether <see cref="Open"/> is only a clause on what goes wrong, as in stored rounds.</summary>
    public bool IsObjection => !Open.TrimEnd('"', '”').EndsWith('.');

    /// <summary>The index of the deep dive that it fits, if any.</summary>
    public int? Dive { get; init; }
}

/// <summary>The questions of a deep dive.</summary>
/// <param name="Ask">The first one, which doesn't give the answer away.</param>
/// <param name="Easier">One for a candidate who is stuck; may be null.</param>
/// <param name="Harder">One after a full answer; may be null.</param>
public sealed record DeepDive(string Ask, string? Easier, string? Harder)
{
    /// <summary>What a good answer to the first question says, one thing each.</summary>
    public ImmutableArray<string> Checks { get; init; } = [];

    public string? EasierAnswer { get; init; }

    /// <summary>The answer to the harder question, or null if the dive's Staff line is.</summary>
    public string? HarderAnswer { get; init; }
}

/// <summary>The accepted range for a candidate's estimate.</summary>
/// <param name="Of">What is estimated.</param>
/// <param name="Unit">What follows the number, such as <c>a second</c> or <c>TB</c>.</param>
/// <param name="From">The minimum accepted value.</param>
/// <param name="To">The maximum accepted value.</param>
/// <param name="Near">The phrases expected in the same sentence, or none if the unit is enough.</param>
/// <param name="IsExact">Whether the range has no allowance for rounding.</param>
/// <param name="Label">The label of its field, with the unit, if the file has one.</param>
/// <param name="Working">The arithmetic that leads to it, if the file has that.</param>
public sealed record ExpectedNumber(
    string Of, string Unit, double From, double To, Phrases Near, bool IsExact, string? Label, string? Working);
