namespace Interview.Simulation.Scenarios.MonotonicReads;

/// <summary>A client's read of a growing counter from one of two replicas.</summary>
/// <param name="Second">The time of the read, which also equals the counter's true value.</param>
/// <param name="Asked">The replica asked: 0 for A, 1 for B.</param>
/// <param name="Answers">The replica that responds, which differs if the read was forwarded.</param>
/// <param name="Value">The count that the read returns.</param>
public sealed record CountRead(int Second, int Asked, int Answers, int Value);
