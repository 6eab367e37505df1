namespace Interview.Simulation.Clusters.Timed;

/// <summary>Specifies what a timed run records. Each option slows the run down.</summary>
[Flags]
public enum TimedRecordings
{
    /// <summary>Records nothing, which is fastest.</summary>
    None = 0,

    /// <summary>Records a trace.</summary>
    Trace = 1,

    /// <summary>Records actions that can replay the run on an untimed cluster.</summary>
    Choices = 2,
}
