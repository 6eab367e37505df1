using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>An immutable Raft log with one-based indexes.</summary>
/// <remarks>
/// A persistent linked list, so appending and truncating share the unchanged prefix. Access takes time proportional to
/// the distance from the end, and Raft rarely looks far back.
/// </remarks>
public sealed class RaftLog : IEquatable<RaftLog>
{
    private readonly RaftLog? _before;
    private readonly RaftEntry _last;
    private readonly ulong _digest;

    private RaftLog(RaftLog? before, RaftEntry last)
    {
        _before = before;
        _last = last;
        LastIndex = before is null ? 0 : before.LastIndex + 1;
        _digest = new Fingerprint()
            .Add((long)(before?._digest ?? 0))
            .Add(last.Term).Add((int)last.Command.Kind).Add(last.Command.Value)
            .Add(last.Command.Client).Add(last.Command.Serial)
            .Value;
    }

    /// <summary>The empty log, whose last index and term are 0.</summary>
    public static RaftLog Empty { get; } = new(before: null, last: default);

    /// <summary>The index of the last entry, which is also the number of entries; at least 0.</summary>
    public int LastIndex { get; }

    /// <summary>The term of the last entry, or 0.</summary>
    public int LastTerm => _last.Term;

    /// <summary>All entries, first to last.</summary>
    public Sequence<RaftEntry> Entries => After(0);

    /// <summary>The entry at an index.</summary>
    /// <param name="index">From 1 to <see cref="LastIndex"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no such entry.</exception>
    public RaftEntry this[int index] => FindPrefix(index, minIndex: 1)._last;

    /// <summary>Creates a log of no-op entries with the given terms, as papers draw logs.</summary>
    /// <param name="terms">The terms of the entries, in order; each at least 1 and not below the one before.</param>
    /// <exception cref="ArgumentOutOfRangeException">A term is less than 1 or less than the previous term.</exception>
    public static RaftLog OfTerms(params IEnumerable<int> terms)
    {
        var log = Empty;
        foreach (var term in terms)
        {
            log = log.Append(new RaftEntry(term, RaftCommand.NoOp));
        }

        return log;
    }

    /// <summary>Returns the term of the entry at an index, or 0 for index 0.</summary>
    /// <param name="index">From 0 to <see cref="LastIndex"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">The index is outside the log.</exception>
    public int TermAt(int index) => FindPrefix(index, minIndex: 0).LastTerm;

    /// <summary>Returns the log with an entry appended.</summary>
    /// <param name="entry">The entry; its term is at least 1 and not below that of the last one.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The term is less than 1 or less than the last entry's term.
    /// </exception>
    public RaftLog Append(RaftEntry entry)
    {
        var minTerm = Math.Max(1, LastTerm);
        if (entry.Term < minTerm)
        {
            throw new ArgumentOutOfRangeException(
                nameof(entry), entry.Term, $"The term of the next entry must be at least {minTerm}.");
        }

        return new RaftLog(this, entry);
    }

    /// <summary>Returns the prefix of the log up to and including an index.</summary>
    /// <param name="index">The last index to keep, from 0 to <see cref="LastIndex"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">The index is outside the log.</exception>
    public RaftLog UpTo(int index) => FindPrefix(index, minIndex: 0);

    /// <summary>Returns the entries after an index, in order.</summary>
    /// <param name="index">From 0 to <see cref="LastIndex"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">The index is outside the log.</exception>
    public Sequence<RaftEntry> After(int index)
    {
        if (index == LastIndex)
        {
            return [];
        }

        var end = FindPrefix(index, minIndex: 0);
        var entries = ImmutableArray.CreateBuilder<RaftEntry>(LastIndex - index);
        for (var log = this; !ReferenceEquals(log, end); log = log._before!)
        {
            entries.Add(log._last);
        }

        entries.Reverse();
        return Sequence.Over(entries.MoveToImmutable());
    }

    /// <summary>Applies a leader's AppendEntries to this log, or returns null if the consistency check fails.</summary>
    /// <param name="previousIndex">The index that precedes the new entries; at least 0.</param>
    /// <param name="previousTerm">The leader's term at that index.</param>
    /// <param name="entries">The entries; may be empty.</param>
    /// <returns>
    /// Null if the log has no entry with that index and term. Otherwise the updated log: existing entries are kept up
    /// to the first conflicting term, if any, and replaced from there on.
    /// </returns>
    /// <remarks>Ongaro and Ousterhout 2014, section 5.3, and rules 2 to 4 for receivers in figure 2.</remarks>
    public RaftLog? TakeOver(int previousIndex, int previousTerm, Sequence<RaftEntry> entries)
    {
        if (previousIndex > LastIndex || TermAt(previousIndex) != previousTerm)
        {
            return null;
        }

        var matching = 0;
        while (matching < entries.Count
            && previousIndex + matching < LastIndex
            && TermAt(previousIndex + matching + 1) == entries[matching].Term)
        {
            matching++;
        }

        if (matching == entries.Count)
        {
            return this;
        }

        var log = UpTo(previousIndex + matching);
        for (var i = matching; i < entries.Count; i++)
        {
            log = log.Append(entries[i]);
        }

        return log;
    }

    /// <inheritdoc/>
    public bool Equals(RaftLog? other)
    {
        if (other is null || _digest != other._digest || LastIndex != other.LastIndex)
        {
            return false;
        }

        var mine = this;
        var theirs = other;
        while (!ReferenceEquals(mine, theirs))
        {
            if (mine._last != theirs._last)
            {
                return false;
            }

            mine = mine._before!;
            theirs = theirs._before!;
        }

        return true;
    }

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as RaftLog);

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)_digest);

    /// <summary>Formats the entries' terms, such as <c>1 1 2 4</c>.</summary>
    public override string ToString() => LastTerms(LastIndex);

    /// <summary>Formats the terms of the last few entries without traversing the whole log.</summary>
    internal string LastTerms(int entries)
    {
        var terms = new int[Math.Min(entries, LastIndex)];
        var log = this;
        for (var i = terms.Length - 1; i >= 0; i--)
        {
            terms[i] = log.LastTerm;
            log = log._before!;
        }

        return string.Join(' ', terms);
    }

    internal void AddTo(Fingerprint digest) => digest.Add((long)_digest);

    private RaftLog FindPrefix(int index, int minIndex)
    {
        if (index < minIndex || index > LastIndex)
        {
            throw new ArgumentOutOfRangeException(
                nameof(index), index, $"The index must be from {minIndex} to {LastIndex}.");
        }

        var log = this;
        while (log.LastIndex > index)
        {
            log = log._before!;
        }

        return log;
    }
}
