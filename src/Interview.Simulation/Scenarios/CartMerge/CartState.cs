using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.CartMerge;

/// <summary>The cart edits that two devices made while partitioned, and the progress of their sync.</summary>
/// <param name="HasRemoved">Whether the phone has removed eggs.</param>
/// <param name="Added">A bitmask of the model's items that the laptop has added.</param>
/// <param name="IsApart">Whether the devices are partitioned.</param>
/// <param name="AtLaptop">Whether the phone's cart has reached the laptop.</param>
/// <param name="AtPhone">Whether the laptop's cart has reached the phone.</param>
/// <param name="Losses">How many messages may still be lost.</param>
internal sealed record CartState(
    bool HasRemoved, int Added, bool IsApart, bool AtLaptop, bool AtPhone, int Losses) : IDigested
{
    /// <summary>Whether the phone got the laptop's cart before its own change.</summary>
    public bool HasCopied { get; init; }

    public void AddTo(Fingerprint digest) => digest
        .Add(HasRemoved ? 1 : 0).Add(Added).Add(IsApart ? 1 : 0).Add(AtLaptop ? 1 : 0).Add(AtPhone ? 1 : 0).Add(Losses)
        .Add(HasCopied ? 1 : 0);
}
