using System.Collections.Immutable;
using System.ComponentModel;

namespace Interview.Simulation.Histories.Sessions;

public static partial class SessionGuarantees
{
    /// <summary>Checks all four session guarantees. Superseded by <see cref="CheckAll"/>.</summary>
    /// <param name="operations">The operations, with each client's in session order.</param>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static ImmutableArray<SessionVerdict> Check(IReadOnlyList<SessionOperation> operations) =>
        CheckAll(operations);
}
