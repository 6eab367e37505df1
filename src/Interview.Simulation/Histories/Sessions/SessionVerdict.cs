using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Sessions;

/// <summary>The result of checking one session guarantee.</summary>
/// <param name="Guarantee">The guarantee that was checked.</param>
/// <param name="Breaches">The violations in order, one per violating operation.</param>
public sealed record SessionVerdict(SessionGuarantee Guarantee, ImmutableArray<SessionBreach> Breaches)
{
    /// <summary>Whether the guarantee has no violations.</summary>
    public bool Holds => Breaches.IsEmpty;
}

/// <summary>Two operations of one session that break a guarantee.</summary>
/// <param name="Earlier">The index of the earlier operation with the highest write position.</param>
/// <param name="Later">The index of the later operation, which has a lower write position.</param>
/// <param name="Sentence">A description of the violation.</param>
public sealed record SessionBreach(int Earlier, int Later, string Sentence);
