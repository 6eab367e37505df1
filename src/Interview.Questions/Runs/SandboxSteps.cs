using System.Text.RegularExpressions;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Questions.Runs;

/// <summary>Reads faults such as "S1 is cut off from S2 and M". An invalid one throws a FormatException.</summary>
internal static partial class SandboxSteps
{
    /// <summary>Returns the actions of one step, all at the same time.</summary>
    /// <param name="members">The names of the processes that can fail, by index.</param>
    public static IEnumerable<SandboxAction> Parse(string step, int atMs, List<string> members)
    {
        var named = MemberRegex().Matches(step).Select(name => FindMember(name.Value, members)).ToList();
        var actor = named.FirstOrDefault();
        var others = named.Skip(1);
        var lists = MemberListRegex().Matches(step);
        if (lists.Count > 1 && (MemberRegex().Count(lists[0].Value) > 1 || others.Contains(actor)))
        {
            throw new FormatException($"The step \"{step}\" has to name one server first, and then only others.");
        }

        return MemberListRegex().Replace(step, "*") switch
        {
            "* crashes" => named.Select(member => new SandboxAction(atMs, SandboxActionKind.Crash, member)),
            "* restarts" => named.Select(member => new SandboxAction(atMs, SandboxActionKind.Restart, member)),
            "* is cut off from *" => others.Select(other => Link(SandboxActionKind.Cut, actor, other)),
            "* can't hear *" => others.Select(other => Link(SandboxActionKind.CutOneWay, other, actor)),
            "* is reconnected to *" => others.Select(other => Link(SandboxActionKind.Reconnect, actor, other)),
            _ => throw new FormatException(
                $"The step \"{step}\" is unknown. A server crashes, restarts, is cut off from S2, can't hear S2, or "
                + "is reconnected to S2."),
        };

        SandboxAction Link(SandboxActionKind kind, int from, int to) => new(atMs, kind, from, to);
    }

    private static int FindMember(string name, List<string> members)
    {
        var index = members.IndexOf(name);
        return index >= 0 ? index : throw new FormatException($"There's no server \"{name}\".");
    }

    [GeneratedRegex(@"\b(S\d|M)\b", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex MemberRegex();

    [GeneratedRegex(@"\b(S\d|M)\b(,?( and)? (S\d|M)\b)*", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex MemberListRegex();
}
