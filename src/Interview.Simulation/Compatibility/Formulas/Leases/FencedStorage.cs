using System.ComponentModel;

namespace Interview.Simulation.Formulas.Leases;

public sealed partial record FencedStorage
{
    /// <summary>Superseded by <see cref="RecordToken"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public FencedStorage After(long token) => RecordToken(token);

    /// <summary>Superseded by <see cref="Write"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public FencedStorage After(long token, string value) => Write(token, value);
}
