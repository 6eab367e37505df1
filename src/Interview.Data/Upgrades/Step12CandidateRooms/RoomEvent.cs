using System.Globalization;

namespace Interview.Data.Upgrades.CandidateRooms;

/// <summary>A room's event, with its role and kind by their stored names.</summary>
internal sealed record RoomEvent(DateTimeOffset At, string By, string Kind, string Text)
{
    /// <summary>The text's first word, such as a position, or the cue of a scripted line.</summary>
    public string Head => Text.Split(' ', 2)[0];

    /// <summary>The text after its first word.</summary>
    public string Tail => Text.Split(' ', 2).ElementAtOrDefault(1) ?? "";

    /// <summary>The stage and the index in it that the text starts with, such as <c>3.1</c>.</summary>
    public (int Stage, int Index)? Position =>
        Head.Split('.') is [var stage, var index] ? (ParseNumber(stage), ParseNumber(index)) : null;

    /// <summary>The time on the room's clock, which doesn't count pauses.</summary>
    public TimeSpan Elapsed { get; init; }

    /// <summary>The index of the stage that the interview is in after this event.</summary>
    public int Stage { get; init; }

    /// <summary>Returns -1, which is no index, for anything but digits.</summary>
    public static int ParseNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1;
}
