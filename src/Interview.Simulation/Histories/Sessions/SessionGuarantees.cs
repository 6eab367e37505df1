using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Sessions;

/// <summary>Checks session guarantees, such as read-your-writes, when the store's write order is known.</summary>
/// <remarks>
/// D. Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994, section 3, for a store that
/// totally orders its writes. A read only has to reflect writes to its own key.
/// </remarks>
internal static class SessionGuarantees
{
    /// <summary>Checks all four session guarantees, in <see cref="SessionGuarantee"/> order.</summary>
    /// <param name="operations">The operations, with each client's in session order.</param>
    public static ImmutableArray<SessionVerdict> CheckAll(IReadOnlyList<SessionOperation> operations) =>
        [.. Enum.GetValues<SessionGuarantee>().Select(guarantee => Check(guarantee, operations))];

    /// <summary>Checks one session guarantee.</summary>
    /// <param name="operations">The operations, with each client's in session order.</param>
    /// <returns>
    /// The verdict, which pairs each violating operation with the earlier operation that it conflicts with.
    /// </returns>
    public static SessionVerdict Check(SessionGuarantee guarantee, IReadOnlyList<SessionOperation> operations)
    {
        var (earlierIsWrite, laterIsWrite) = Kinds(guarantee);
        var breaches = ImmutableArray.CreateBuilder<SessionBreach>();
        foreach (var (later, operation) in operations.Index().Where(item => item.Item.IsWrite == laterIsWrite))
        {
            var conflicts = operations.Index().Take(later)
                .Where(item => item.Item.IsWrite == earlierIsWrite && IsOutOfOrder(item.Item, operation))
                .ToArray();
            if (conflicts.Length > 0)
            {
                var (earlier, before) = conflicts.MaxBy(item => item.Item.Position);
                breaches.Add(new SessionBreach(earlier, later, Sentence(guarantee, before, operation)));
            }
        }

        return new SessionVerdict(guarantee, breaches.ToImmutable());
    }

    /// <summary>Whether the store's write order contradicts the order of two operations in one session.</summary>
    private static bool IsOutOfOrder(SessionOperation earlier, SessionOperation later)
    {
        var isSameSession = string.Equals(earlier.Client, later.Client, StringComparison.Ordinal);
        var isComparable = later.IsWrite || string.Equals(earlier.Key, later.Key, StringComparison.Ordinal);
        return isSameSession && isComparable && earlier.Position > later.Position;
    }

    private static (bool EarlierIsWrite, bool LaterIsWrite) Kinds(SessionGuarantee guarantee) => guarantee switch
    {
        SessionGuarantee.ReadYourWrites => (true, false),
        SessionGuarantee.MonotonicReads => (false, false),
        SessionGuarantee.MonotonicWrites => (true, true),
        SessionGuarantee.WritesFollowReads => (false, true),
        _ => throw new ArgumentOutOfRangeException(nameof(guarantee), guarantee, "Must be one of the four guarantees."),
    };

    private static string Sentence(SessionGuarantee guarantee, SessionOperation earlier, SessionOperation later) =>
        guarantee switch
        {
            SessionGuarantee.ReadYourWrites =>
                $"{later.Client} made write {earlier.Position} of {earlier.Key} and then read {Seen(later)}: "
                + "its own write is missing.",
            SessionGuarantee.MonotonicReads =>
                $"{later.Client} read {Seen(earlier)} and then {Seen(later)}: it went back in time.",
            SessionGuarantee.MonotonicWrites =>
                $"{later.Client} wrote {earlier.Key} and then {later.Key}, but the store has them as write "
                + $"{earlier.Position} and write {later.Position}: the later one came first.",
            _ => $"{later.Client} read {Seen(earlier)} and then wrote {later.Key}, but its write is number "
                + $"{later.Position}: it comes before what it followed.",
        };

    private static string Seen(SessionOperation read) => read.Position == 0
        ? $"{read.Key} before any write"
        : $"{read.Key} as of write {read.Position}";
}
