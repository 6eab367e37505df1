using Interview.Playback.Formatting;

namespace Interview.Web.Hiring;

/// <summary>Formats a number with the matching singular or plural wording.</summary>
internal static class PluralText
{
    /// <summary>Formats a count with its wording, such as <c>1 answer waits</c> or <c>4 answers wait</c>.</summary>
    public static string Format(int count, string singular, string plural) =>
        $"{Numbers.FormatCount(count)} {(count == 1 ? singular : plural)}";

    /// <summary>Formats a count with a regular noun, such as <c>1,000 answers</c>.</summary>
    public static string Format(int count, string noun) => Format(count, noun, $"{noun}s");

    public static string FormatMinutes(int minutes) => Format(minutes, "minute", "minutes");

    /// <summary>Formats a number of points, such as <c>1 point</c> or <c>0.5 points</c>.</summary>
    public static string FormatPoints(double points, string format = "0.#")
    {
        var text = Numbers.Format(points, format);
        return text == "1" ? "1 point" : $"{text} points";
    }
}
