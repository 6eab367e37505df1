using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Simulation.Sandbox.Runs;

/// <summary>A timed fault or repair. In a URL, <c>1200x0-2</c> cuts a link at 1,200 ms.</summary>
/// <param name="AtMs">When it happens: after everything else of that millisecond.</param>
/// <param name="Kind">What happens.</param>
/// <param name="Target">The server or the message, counted from 0.</param>
/// <param name="Other">The other end of a link.</param>
public sealed partial record SandboxAction(int AtMs, SandboxActionKind Kind, int Target, int Other = 0)
{
    public bool IsOnLink =>
        Kind is SandboxActionKind.Cut or SandboxActionKind.CutOneWay or SandboxActionKind.Reconnect;

    public bool IsOnMessage => Kind is SandboxActionKind.Drop or SandboxActionKind.Delay;

    [GeneratedRegex(
        @"^(?<at>[0-9]{1,7})((?<kind>[cstdg])(?<target>[0-9]{1,7})|(?<kind>[xh])(?<target>[0-9])-(?<other>[0-9]))\z",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex Pattern { get; }

    internal static SandboxAction? Parse(string text)
    {
        var match = Pattern.Match(text);
        if (!match.Success)
        {
            return null;
        }

        return new(
            ParseGroup("at"),
            (SandboxActionKind)match.Groups["kind"].ValueSpan[0],
            ParseGroup("target"),
            ParseGroup("other"));

        int ParseGroup(string name) =>
            match.Groups[name].Success ? int.Parse(match.Groups[name].ValueSpan, CultureInfo.InvariantCulture) : 0;
    }

    public override string ToString() => IsOnLink
        ? string.Create(CultureInfo.InvariantCulture, $"{AtMs}{(char)Kind}{Target}-{Other}")
        : string.Create(CultureInfo.InvariantCulture, $"{AtMs}{(char)Kind}{Target}");
}

/// <summary>What a user can do to a run, identified by its letter in the URL.</summary>
public enum SandboxActionKind
{
    Crash = 'c',
    Restart = 's',
    TimeOut = 't',
    Cut = 'x',
    Reconnect = 'h',
    Drop = 'd',
    Delay = 'g',

    /// <summary>Drops what the target sends to the other end. Only a question can ask for it, not a URL.</summary>
    CutOneWay = 'o',
}
