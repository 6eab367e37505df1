using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Sessions;

/// <summary>Judges what a store promises to each session.</summary>
/// <remarks>
/// D. Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994, section 3; here for a store
/// that puts all writes in one order. What a read must see are the writes of its own key.
/// </remarks>
public static class SessionGuarantees
{
    /// <summary>Judges all four guarantees, in the order of <see cref="SessionGuarantee"/>.</summary>
    /// <param name="operations">The operations; those of one client in the order of its session.</param>
    public static ImmutableArray<SessionVerdict> CheckAll(IReadOnlyList<SessionOperation> operations) =>
        [.. Enum.GetValues<SessionGuarantee>().Select(guarantee => Check(guarantee, operations))];

    /// <summary>The earlier name of <see cref="CheckAll"/>.</summary>
    /// <param name="operations">The operations; those of one client in the order of its session.</param>
    public static ImmutableArray<SessionVerdict> Check(IReadOnlyList<SessionOperation> operations) =>
        CheckAll(operations);

    /// <summary>Judges one guarantee.</summary>
    /// <param name="guarantee">Which one.</param>
    /// <param name="operations">The operations; those of one client in the order of its session.</param>
    /// <returns>The verdict; for each operation that breaks the guarantee, the earlier one that it forgets.</returns>
    public static SessionVerdict Check(SessionGuarantee guarantee, IReadOnlyList<SessionOperation> operations)
    {
        var (earlierIsWrite, laterIsWrite) = Kinds(guarantee);
        var breaches = ImmutableArray.CreateBuilder<SessionBreach>();
        foreach (var (later, operation) in operations.Index().Where(one => one.Item.IsWrite == laterIsWrite))
        {
            var forgotten = operations.Index().Take(later)
                .Where(one => one.Item.IsWrite == earlierIsWrite && one.Item.Position > operation.Position
                    && string.Equals(one.Item.Client, operation.Client, StringComparison.Ordinal)
                    && (laterIsWrite || string.Equals(one.Item.Key, operation.Key, StringComparison.Ordinal)))
                .ToArray();
            if (forgotten is [_, ..])
            {
                var (earlier, before) = forgotten.MaxBy(one => one.Item.Position);
                breaches.Add(new SessionBreach(earlier, later, Sentence(guarantee, before, operation)));
            }
        }

        return new SessionVerdict(guarantee, breaches.ToImmutable());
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
