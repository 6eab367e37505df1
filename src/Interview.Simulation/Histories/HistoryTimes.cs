using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Simulation.Histories;

/// <summary>Reads the times of one history, which are all whole numbers or all ISO 8601.</summary>
/// <remarks>An ISO time becomes nanoseconds since 1970, so that no two times that differ become equal.</remarks>
internal sealed partial class HistoryTimes
{
    public const string Expected = "a whole number or an ISO time such as 2026-03-01T09:30:00.250Z";

    private const long NanosecondsPerSecond = 1_000_000_000;
    private const int FirstYear = 1970;

    /// <summary>The last full year whose nanoseconds since 1970 fit in a long.</summary>
    private const int LastYear = 2261;

    private const int MaxOffsetHours = 14;

    private Form? _form;

    private enum Form
    {
        Whole,
        Local,
        Zoned,
    }

    /// <summary>The notation of the times parsed so far.</summary>
    public TimeNotation Notation => _form switch
    {
        Form.Zoned => TimeNotation.Utc,
        Form.Local => TimeNotation.Local,
        _ => TimeNotation.Whole,
    };

    /// <summary>Returns the length of the ISO time at the start of the text, or 0.</summary>
    public static int IsoLength(ReadOnlySpan<char> text)
    {
        var matches = IsoTime().EnumerateMatches(text);
        return matches.MoveNext() ? matches.Current.Length : 0;
    }

    /// <summary>Writes a time in a notation.</summary>
    public static string Write(long time, TimeNotation notation)
    {
        if (notation == TimeNotation.Whole)
        {
            return time.ToString(CultureInfo.InvariantCulture);
        }

        var (seconds, rest) = Math.DivRem(time, NanosecondsPerSecond);
        var fraction = rest.ToString("D9", CultureInfo.InvariantCulture);
        var text = DateTime.UnixEpoch.AddSeconds(seconds).ToString("s", CultureInfo.InvariantCulture);

        // Round the number of digits up to 3, 6, or 9: milliseconds, microseconds, or nanoseconds.
        var digits = (fraction.TrimEnd('0').Length + 2) / 3 * 3;
        if (digits > 0)
        {
            text += $".{fraction[..digits]}";
        }

        if (notation == TimeNotation.Utc)
        {
            text += "Z";
        }

        return text;
    }

    /// <summary>Reads a time.</summary>
    /// <param name="text">The time alone.</param>
    /// <param name="fault">Makes the exception, given what was expected.</param>
    public long Read(string text, Func<string, FormatException> fault)
    {
        var form = Form.Whole;
        if (!long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var time))
        {
            var match = IsoTime().Match(text);
            if (!match.Success || match.Length != text.Length)
            {
                throw fault(Expected);
            }

            form = match.Groups["zone"].Success ? Form.Zoned : Form.Local;
            time = Nanoseconds(match) ?? throw fault("a valid date and time, from 1970 to 2261");
        }

        _form ??= form;
        if (_form != form)
        {
            throw fault(_form switch
            {
                Form.Whole => "a whole number, like the times before it",
                Form.Zoned => "an ISO time with a zone, like the times before it",
                _ => "an ISO time without a zone, like the times before it",
            });
        }

        return time;
    }

    private static long? Nanoseconds(Match match)
    {
        var written = $"{match.Groups["date"].Value}T{match.Groups["time"].Value}";
        if (!DateTime.TryParseExact(written, "s", CultureInfo.InvariantCulture, DateTimeStyles.None, out var moment))
        {
            return null;
        }

        var offsetHours = NumberOrZero(match.Groups["hours"]);
        var offsetMinutes = NumberOrZero(match.Groups["minutes"]);
        if (offsetHours > MaxOffsetHours || offsetMinutes > 59)
        {
            return null;
        }

        var sign = match.Groups["sign"].Value == "-" ? -1 : 1;
        var offsetSeconds = sign * ((offsetHours * 60) + offsetMinutes) * 60L;
        var seconds = ((moment - DateTime.UnixEpoch).Ticks / TimeSpan.TicksPerSecond) - offsetSeconds;
        if (moment.Year is < FirstYear or > LastYear || seconds < 0)
        {
            return null;
        }

        var fraction = long.Parse(match.Groups["fraction"].Value.PadRight(9, '0'), CultureInfo.InvariantCulture);
        return (seconds * NanosecondsPerSecond) + fraction;
    }

    private static int NumberOrZero(Group group) =>
        group.Success ? int.Parse(group.ValueSpan, CultureInfo.InvariantCulture) : 0;

    [GeneratedRegex(
        "^(?<date>[0-9]{4}-[0-9]{2}-[0-9]{2})[Tt ](?<time>[0-9]{2}:[0-9]{2}:[0-9]{2})([.,](?<fraction>[0-9]{1,9}))?"
        + "(?<zone>[Zz]|(?<sign>[+-])(?<hours>[0-9]{2})(:?(?<minutes>[0-9]{2}))?)?",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: -1)]
    private static partial Regex IsoTime();
}

/// <summary>How a history writes its times.</summary>
internal enum TimeNotation
{
    /// <summary>Whole numbers of any unit.</summary>
    Whole,

    /// <summary>ISO 8601 without a zone.</summary>
    Local,

    /// <summary>ISO 8601 with zones, which are converted to UTC.</summary>
    Utc,
}
