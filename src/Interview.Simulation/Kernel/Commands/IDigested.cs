namespace Interview.Simulation.Kernel.Commands;

/// <summary>A state that can add itself to a fingerprint.</summary>
internal interface IDigested
{
    /// <summary>Adds every field that distinguishes this state, in a fixed order.</summary>
    void AddTo(Fingerprint digest);
}
