using System.Globalization;
using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>A minimal example protocol in which two processes exchange numbered pings and pongs.</summary>
/// <remarks>
/// Process 0 sends Ping(0). When its count is k, process 1 answers Ping(k) with Pong(k), and process 0 answers Pong(k)
/// with Ping(k + 1); each then increments its count. Other messages are ignored, so duplicates and delays can't make
/// the counts differ by more than one. The counts grow forever, so a search needs a bound. Based on the example in
/// Stateright's book.
/// </remarks>
public sealed class PingPongNode : INode<int, Ball>, INarratedNode<int, Ball>
{
    /// <inheritdoc/>
    public int Start(int self, Effects<Ball> effects)
    {
        if (self == 0)
        {
            effects.Send(1, new Ball(IsPong: false, 0));
        }

        return 0;
    }

    /// <inheritdoc/>
    public int On(int self, in int state, in Input<Ball> input, Effects<Ball> effects)
    {
        var ball = input.Message;
        var expectsPong = self == 0;
        if (ball.IsPong != expectsPong || ball.Number != state)
        {
            return state;
        }

        var reply = ball.IsPong ? new Ball(IsPong: false, state + 1) : ball with { IsPong = true };
        effects.Send(input.From, reply);
        return state + 1;
    }

    /// <inheritdoc/>
    public int Restart(int self, in int crashed, Effects<Ball> effects) => crashed;

    /// <inheritdoc/>
    public void AddTo(in int state, Fingerprint digest) => digest.Add(state);

    /// <inheritdoc/>
    public void AddTo(in Ball message, Fingerprint digest) => digest.Add(message.IsPong ? 1 : 0).Add(message.Number);

    /// <inheritdoc/>
    public Lane Lane(int self) => self == 0 ? new("A", "pinger") : new("B", "ponger");

    /// <inheritdoc/>
    public string Describe(in Ball message) =>
        string.Create(CultureInfo.InvariantCulture, $"{(message.IsPong ? "Pong" : "Ping")}({message.Number})");

    /// <inheritdoc/>
    public void Describe(int self, in int state, ICollection<StateChange> into) =>
        into.Add(new StateChange("count", state.ToString(CultureInfo.InvariantCulture)));

    /// <inheritdoc/>
    public string WhyIgnored(int self, in int state, in Input<Ball> input) => string.Create(
        CultureInfo.InvariantCulture, $"{Lane(self).Id} has counted to {state} and only accepts that number.");
}

/// <summary>A message of the ping-pong protocol.</summary>
/// <param name="IsPong">True for a pong; false for a ping.</param>
/// <param name="Number">The sender's count.</param>
public readonly record struct Ball(bool IsPong, int Number);
