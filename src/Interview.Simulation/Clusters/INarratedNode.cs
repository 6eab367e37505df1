using System.Globalization;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters;

/// <summary>An optional interface for nodes that provides readable trace text for their states and messages.</summary>
/// <typeparam name="TState">The state of one process.</typeparam>
/// <typeparam name="TMessage">The message type.</typeparam>
public interface INarratedNode<TState, TMessage>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    /// <summary>Returns a process's name and role for the trace.</summary>
    /// <param name="self">The process index.</param>
    Lane Lane(int self);

    /// <summary>Returns what a sentence calls a process, such as "the writer". It's the lane's ID by default.</summary>
    /// <param name="self">The process index.</param>
    string Mention(int self) => Lane(self).Id;

    /// <summary>Describes a message as a noun phrase, such as "a vote in term 2".</summary>
    string Describe(in TMessage message);

    /// <summary>Returns a few words for a message's arrow, such as "vote". It's empty by default.</summary>
    string Label(in TMessage message) => "";

    /// <summary>
    /// Adds the process variables to show in a trace. Always add the same variables in the same order.
    /// </summary>
    /// <param name="self">The process index.</param>
    /// <param name="state">The process's state.</param>
    /// <param name="into">The collection that receives the variables.</param>
    void Describe(int self, in TState state, ICollection<StateChange> into);

    /// <summary>Describes a timer as a noun phrase, such as "the election timer".</summary>
    /// <param name="timer">The node-defined timer ID.</param>
    string DescribeTimer(int timer) => string.Create(CultureInfo.InvariantCulture, $"timer {timer}");

    /// <summary>Says that a process's timer fires, such as "the election timer of S1 fires".</summary>
    /// <param name="timer">The node-defined timer ID.</param>
    /// <param name="process">The name of the process.</param>
    string DescribeFiring(int timer, string process) => $"{DescribeTimer(timer)} of {process} fires";

    /// <summary>Describes a client operation as a short phrase, such as "write A".</summary>
    /// <param name="operation">The operation, in a model-defined encoding.</param>
    string DescribeOperation(long operation) => string.Create(CultureInfo.InvariantCulture, $"operation {operation}");

    /// <summary>Describes an operation's result as a short phrase, such as "A".</summary>
    /// <param name="result">The result, in a model-defined encoding.</param>
    string DescribeResult(long operation, long result) => result.ToString(CultureInfo.InvariantCulture);

    /// <summary>
    /// Returns a sentence that explains why a process ignores an input, or null for the default text.
    /// </summary>
    /// <param name="self">The process index.</param>
    /// <param name="state">The process's state.</param>
    /// <param name="input">The ignored input.</param>
    string? WhyIgnored(int self, in TState state, in Input<TMessage> input) => null;
}

/// <summary>Default trace text for nodes that don't provide their own.</summary>
internal sealed class DefaultDescriber<TState, TMessage> : INarratedNode<TState, TMessage>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    public Lane Lane(int self) => new(string.Create(CultureInfo.InvariantCulture, $"S{self + 1}"), "process");

    public string Describe(in TMessage message) => message.ToString() ?? "a message";

    public void Describe(int self, in TState state, ICollection<StateChange> into) =>
        into.Add(new StateChange("state", state.ToString() ?? string.Empty));
}
