using System.Text.RegularExpressions;
using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Questions.Runs;

/// <summary>Runs steps such as "S1 replicates to S2 and S3". An invalid one throws a FormatException.</summary>
public static partial class RaftSteps
{
    public static string GetName(int server) => $"S{server + 1}";

    internal static int ParseServer(string name, int count)
    {
        var server = Enumerable.Range(0, count).FirstOrDefault(index => GetName(index) == name, defaultValue: -1);
        return server >= 0 ? server : throw new FormatException($"There's no server \"{name}\".");
    }

    internal static void Run(RaftDriver driver, string step)
    {
        var names = ServerRegex().Matches(step);
        var servers = names.Select(name => ParseServer(name.Value, driver.Servers.Count)).ToList();
        var actor = servers.FirstOrDefault();
        var others = servers.Skip(1).Except([actor]);
        var form = ServerListRegex().Replace(step, " OTHERS").Replace(GetName(actor), "S", StringComparison.Ordinal);
        var isUp = !driver.IsDown(actor);
        var isLeader = isUp && driver.Servers[actor].Role == RaftRole.Leader;
        (bool IsPossible, Action Take) action = form switch
        {
            "S crashes" => (isUp, () => driver.Crash(actor)),
            "S restarts" => (true, () => driver.Restart(actor)),
            "S asks OTHERS for votes" => (isUp && !isLeader, () => driver.RequestVotes(actor, others)),
            "S appends an entry" => (isLeader, () => driver.Append(actor)),
            "S sends one request to OTHERS" => (isLeader, () => driver.SendEntries(actor, others, retries: false)),
            "S replicates to OTHERS" => (isLeader, () => driver.SendEntries(actor, others, retries: true)),
            "S hears from OTHERS" => (isLeader, () => driver.CollectAcknowledgments(actor, others)),
            _ => throw new FormatException(
                $"The step \"{step}\" is unknown. A server crashes, restarts, asks S2 for votes, appends an entry, "
                + "sends one request to S2, replicates to S2, or hears from S2."),
        };
        if (!action.IsPossible)
        {
            var state = isUp ? $"a {driver.Servers[actor].Role.ToString().ToLowerInvariant()}" : "down";
            throw new FormatException($"\"{step}\" can't happen, because {GetName(actor)} is {state}.");
        }

        action.Take();
    }

    [GeneratedRegex(@"\bS\d\b", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex ServerRegex();

    [GeneratedRegex(@" S\d(,?( and)? S\d)*", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex ServerListRegex();
}
