using System.Globalization;

namespace Interview.Mocks.Conversation;

/// <summary>
/// Why the interviewer says something. It's stored with the words, so the interviewer needs no other memory.
/// </summary>
/// <param name="Move">The kind of line.</param>
/// <param name="About">The ID of the point, dive, drill, or intents that it concerns. May be empty.</param>
public sealed record Cue(CueKind Move, string About = "")
{
    // CueKind lists the asides first and the questions last.
    private const CueKind LastAside = CueKind.Over;
    private const CueKind FirstQuestion = CueKind.Dive;

    public Cue(CueKind move, int about)
        : this(move, about.ToString(CultureInfo.InvariantCulture))
    {
    }

    /// <summary>The number that <see cref="About"/> begins with; -1 where there is none.</summary>
    public int Number => int.TryParse(Subjects[0], CultureInfo.InvariantCulture, out var number) ? number : -1;

    /// <summary>The plus-separated parts of <see cref="About"/>.</summary>
    public string[] Subjects => About.Split('+');

    /// <summary>Whether the line is a question that expects an answer.</summary>
    public bool Asks => Move >= FirstQuestion;

    /// <summary>Whether the line leaves a pending question open.</summary>
    public bool IsAside => Move <= LastAside;
}
