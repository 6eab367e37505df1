using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters;

/// <summary>A client operation with its invocation and return times, for consistency checking.</summary>
/// <param name="Client">The client's process index.</param>
/// <param name="Operation">The operation, in a model-defined encoding.</param>
/// <param name="Call">The invocation time: microseconds in a timed run, or a sequence number in an untimed run.</param>
/// <param name="Result">What it returned, or null if it never did.</param>
/// <param name="Return">When it returned, or null if it never did.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RecordedOperation(int Client, long Operation, long Call, long? Result, long? Return);
