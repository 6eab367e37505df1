using System.Globalization;
using Interview.Mocks.Sessions;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>Why the interviewer said something. It's stored with the words.</summary>
/// <param name="Move">The kind of line.</param>
/// <param name="About">
/// The ID of the point, flag, dive, drill, rule, or intents that it concerns. May be empty.
/// </param>
internal sealed record OldCue(OldCueKind Move, string About = "")
{
    // OldCueKind lists the asides first and the questions last.
    private const OldCueKind LastAside = OldCueKind.Over;
    private const OldCueKind FirstQuestion = OldCueKind.Dive;

    public OldCue(OldCueKind move, int about)
        : this(move, about.ToString(CultureInfo.InvariantCulture))
    {
    }

    /// <summary>The number that <see cref="About"/> begins with; -1 where there is none.</summary>
    public int Number => int.TryParse(Subjects[0], CultureInfo.InvariantCulture, out var number) ? number : -1;

    /// <summary>The second number of <see cref="About"/>, or -1.</summary>
    public int Option =>
        int.TryParse(Subjects.ElementAtOrDefault(1), CultureInfo.InvariantCulture, out var option) ? option : -1;

    /// <summary>The plus-separated parts of <see cref="About"/>.</summary>
    public string[] Subjects => About.Split('+');

    /// <summary>Whether the line is a question that expects an answer.</summary>
    public bool Asks => Move >= FirstQuestion;

    /// <summary>Whether the line leaves a pending question open.</summary>
    public bool IsAside => Move <= LastAside;

    /// <summary>Reads the text of a <see cref="MockEventKind.Remarked"/>.</summary>
    public static (OldCue Cue, string Words) Parse(string text)
    {
        var parts = text.Split(' ', 2);
        var fields = parts[0].Split(':');
        var words = parts.ElementAtOrDefault(1) ?? "";

        var move = Enum.TryParse<OldCueKind>(fields[0], out var kind) ? kind : OldCueKind.Talk;
        var about = Uri.UnescapeDataString(fields.ElementAtOrDefault(1) ?? "");
        return (new OldCue(move, about), words);
    }
}
