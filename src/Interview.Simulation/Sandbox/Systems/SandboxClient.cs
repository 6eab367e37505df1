namespace Interview.Simulation.Sandbox.Systems;

/// <summary>A client with one request at a time.</summary>
public sealed class SandboxClient
{
    public int Serial { get; set; }

    public int Target { get; set; }

    public bool IsWaiting { get; set; }

    /// <summary>What was saved when the request began: a read must not return anything older.</summary>
    public long Floor { get; set; }

    public long Result { get; set; }

    internal SandboxClient Clone() => (SandboxClient)MemberwiseClone();
}
