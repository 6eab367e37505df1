using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Questions.Runs;

/// <summary>The state that a question gives its Raft servers.</summary>
/// <param name="Logs">The terms of each server's entries, such as <c>1 1 2 / 1 1 / 1</c>.</param>
/// <param name="Leader">The name of the server that has just been elected, if any.</param>
/// <param name="Term">Every server's term, or null for the highest one in the logs.</param>
/// <param name="Committed">The index up to which the servers know that their entries are committed.</param>
public sealed record RaftStart(string Logs, string? Leader, int? Term, int Committed)
{
    /// <summary>A term has one digit, so that the entries line up in the picture.</summary>
    internal const int MaxTerm = 9;

    internal const int MaxEntries = 12;

    /// <summary>Creates the servers in their initial state.</summary>
    /// <exception cref="FormatException">The state is malformed, or breaks one of Raft's rules.</exception>
    internal ImmutableArray<RaftServer> CreateServers()
    {
        var texts = Logs.Split('/');
        if (texts.Length is < 2 or > 5)
        {
            throw new FormatException("Give the logs of two to five servers, such as 1 1 2 / 1 1 / 1.");
        }

        var logs = Array.ConvertAll(texts, ParseLog);
        if (logs.Any(first => logs.Any(second => BreaksLogMatching(first, second))))
        {
            throw new FormatException("Two logs have the same term at an index, so they can't differ before it.");
        }

        var newest = logs.MaxBy(log => (log.LastTerm, log.LastIndex))!;
        var term = Term ?? Math.Max(1, newest.LastTerm);
        if (term < newest.LastTerm)
        {
            throw new FormatException($"An entry is from a term after {term}.");
        }

        var commits = Array.ConvertAll(logs, log => Math.Min(Committed, RaftSnapshot.CountShared(log, newest)));
        if (commits.Count(commit => commit == Committed) < RaftRules.Majority(logs.Length))
        {
            throw new FormatException($"Entry {Committed} can't be committed, because no majority has it.");
        }

        return Elect([.. logs.Zip(commits, (log, commit) => new RaftServer(term, -1, log) { Commit = commit })]);
    }

    private static RaftLog ParseLog(string text)
    {
        var terms = text.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(word => int.TryParse(word, CultureInfo.InvariantCulture, out var term) ? term : 0)
            .ToList();
        var isInRange = terms.Count <= MaxEntries && terms.TrueForAll(term => term is >= 1 and <= MaxTerm);
        if (!isInRange || !terms.SequenceEqual(terms.Order()))
        {
            throw new FormatException($"A log is up to {MaxEntries} terms from 1 to {MaxTerm}, which never decrease.");
        }

        return RaftLog.OfTerms(terms);
    }

    private static bool BreaksLogMatching(RaftLog first, RaftLog second) => first.Entries.Zip(second.Entries)
        .Skip(RaftSnapshot.CountShared(first, second))
        .Any(pair => pair.First.Term == pair.Second.Term);

    private ImmutableArray<RaftServer> Elect(ImmutableArray<RaftServer> servers)
    {
        if (Leader is null)
        {
            return servers;
        }

        var index = RaftSteps.ParseServer(Leader, servers.Length);
        var leader = servers[index];
        var votes = servers.Count(voter => RaftRules.IsUpToDate(voter.Log, leader.Log.LastTerm, leader.Log.LastIndex));
        if (votes < RaftRules.Majority(servers.Length) || leader.Commit < Committed)
        {
            throw new FormatException($"{Leader} can't be the leader, because its log is too far behind.");
        }

        return servers.SetItem(index, leader.Elected(index, servers.Length));
    }
}
