namespace Interview.Simulation.Scenarios.CartMerge;

/// <summary>A device that edits the cart.</summary>
public enum CartDevice
{
    Phone,
    Laptop,
}
