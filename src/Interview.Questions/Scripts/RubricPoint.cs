using System.Collections.Immutable;

namespace Interview.Questions.Scripts;

/// <summary>A point of the rubric, and how to hear it.</summary>
/// <param name="Stage">Its stage, from 0.</param>
/// <param name="Number">Its place in the stage, from 0.</param>
/// <param name="Text">What a good candidate does.</param>
internal sealed record RubricPoint(int Stage, int Number, string Text)
{
    /// <summary>What meets it.</summary>
    public Phrases Heard { get; init; } = Phrases.None;

    /// <summary>The estimates that meet it, all together.</summary>
    public ImmutableArray<ExpectedNumber> Numbers { get; init; } = [];

    /// <summary>The ids of the questions that meet it, each by itself.</summary>
    public ImmutableArray<string> Intents { get; init; } = [];

    /// <summary>What meets it in a curveball; null where that's not how it is met.</summary>
    public CurveballPart? Curveballs { get; init; }

    /// <summary>The deep dive that it belongs to, from 0; null where it belongs to the whole stage.</summary>
    public int? Dive { get; init; }

    /// <summary>What to ask while it's open; null where the interviewer doesn't.</summary>
    public string? Ask { get; init; }

    /// <summary>How a strong candidate makes the point, if the file says.</summary>
    public string? Model { get; init; }

    /// <summary>What follows "I didn't hear" in the verdict, if the file says.</summary>
    public string? Unheard { get; init; }

    /// <summary>What the verdict of a round from data format 3 says if the point wasn't heard.</summary>
    public string? Open { get; init; }

    /// <summary>The topic to read then; null where the file has none.</summary>
    public string? Read { get; init; }
}

/// <summary>Something that an interviewer objects to.</summary>
/// <param name="Text">What the candidate does.</param>
/// <param name="Heard">What gives it away.</param>
/// <param name="Unless">What shows that they know better.</param>
/// <param name="Ask">The objection, as a question.</param>
/// <param name="Open">What the verdict says after "because" if they stick to it.</param>
/// <param name="Read">The topic to read then.</param>
internal sealed record RedFlag(string Text, Phrases Heard, Phrases Unless, string Ask, string Open, string Read);

/// <summary>The questions of a deep dive.</summary>
/// <param name="Ask">The first one, which doesn't give the answer away.</param>
/// <param name="Easier">One for a candidate who is stuck; may be null.</param>
/// <param name="Harder">One after a full answer; may be null.</param>
internal sealed record DeepDive(string Ask, string? Easier, string? Harder);

/// <summary>What an estimate should come to.</summary>
/// <param name="Of">What is estimated.</param>
/// <param name="Unit">What follows the number, such as <c>a second</c> or <c>TB</c>.</param>
/// <param name="From">The least that's right.</param>
/// <param name="To">The most.</param>
/// <param name="Near">What stands in the same sentence; none where the unit says it all.</param>
/// <param name="IsExact">Whether any other number is off, and not only one that's ten times off.</param>
internal sealed record ExpectedNumber(string Of, string Unit, double From, double To, Phrases Near, bool IsExact);
