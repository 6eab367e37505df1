using System.Globalization;
using Interview.Mocks.Rounds;

namespace Interview.Mocks.Conversation;

/// <summary>
/// Why the interviewer says something. It's stored with the words, so the interviewer needs no other memory.
/// </summary>
/// <param name="Move">The kind of line.</param>
/// <param name="About">
/// The ID of the point, flag, dive, curveball, rule, or intents that it concerns. May be empty.
/// </param>
/// <param name="Lead">Whether the rules or the model decided the turn that this line starts.</param>
internal sealed record Cue(CueKind Move, string About = "", TurnSource Lead = TurnSource.Rules)
{
    public Cue(CueKind move, int about)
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
    public bool Asks => Move >= CueKind.Dive;

    /// <summary>Whether the line leaves a pending question open.</summary>
    public bool IsAside => Move <= CueKind.Over;

    /// <summary>Reads the text of a <see cref="MockEventKind.Remarked"/>.</summary>
    public static (Cue Cue, string Words) Parse(string text)
    {
        var parts = text.Split(' ', 2);
        var cue = parts[0].Split(':');
        return (
            new Cue(
                Enum.TryParse<CueKind>(cue[0], out var move) ? move : CueKind.Talk,
                Uri.UnescapeDataString(cue.ElementAtOrDefault(1) ?? ""),
                Enum.TryParse<TurnSource>(cue.ElementAtOrDefault(2), out var lead) ? lead : TurnSource.Rules),
            parts.ElementAtOrDefault(1) ?? "");
    }

    /// <summary>Creates the interviewer's event for this cue, with optional text.</summary>
    public NewMockEvent Say(string words = "") => new(
        MockRole.Interviewer,
        MockEventKind.Remarked,
        $"{Move}:{Uri.EscapeDataString(About)}{(Lead == TurnSource.Rules ? "" : $":{Lead}")} {words}".TrimEnd());
}

/// <summary>Who decides an interviewer's turn. The member names are persisted.</summary>
internal enum TurnSource
{
    Rules,

    /// <summary>The operator's language model.</summary>
    Model,

    /// <summary>The rules, because the model failed.</summary>
    Fallback,
}
