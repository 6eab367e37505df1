using System.Runtime.InteropServices;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters;

/// <summary>A mutable list of in-flight messages in canonical order, for building a cluster state.</summary>
internal sealed class InFlightMessages<TMessage>(Network network)
    where TMessage : IEquatable<TMessage>
{
    private readonly List<Part<Envelope<TMessage>>> _messages = [];

    /// <summary>Returns the index of the first message that an action refers to, or -1.</summary>
    public static int IndexOf(ReadOnlySpan<Part<Envelope<TMessage>>> messages, ClusterAction action)
    {
        for (var i = 0; i < messages.Length; i++)
        {
            if (messages[i].Value.Matches(action))
            {
                return i;
            }
        }

        return -1;
    }

    /// <summary>Wraps an envelope with a digest of its sender, receiver, and message.</summary>
    public static Part<Envelope<TMessage>> ToPart(in Envelope<TMessage> message)
    {
        var digest = new Fingerprint();
        message.AddTo(digest);
        return new(message, digest.Value);
    }

    public void Load(ReadOnlySpan<Part<Envelope<TMessage>>> messages)
    {
        _messages.Clear();
        _messages.AddRange(messages);
    }

    public void Send(Part<Envelope<TMessage>> sent)
    {
        var messages = CollectionsMarshal.AsSpan(_messages);
        var index = 0;
        while (index < messages.Length && ComesBefore(messages[index].Value, sent.Value))
        {
            index++;
        }

        // A duplicating network can deliver a message any number of times, so one copy is enough.
        var isRedundant =
            network == Network.UnorderedDuplicating && index < messages.Length && messages[index].Equals(sent);
        if (!isRedundant)
        {
            _messages.Insert(index, sent);
        }
    }

    public void Remove(ClusterAction action) => _messages.RemoveAt(IndexOf(action));

    public void Duplicate(ClusterAction action)
    {
        var index = IndexOf(action);
        _messages.Insert(index + 1, _messages[index]);
    }

    public Part<Envelope<TMessage>>[] ToArray() => [.. _messages];

    private int IndexOf(ClusterAction action) => IndexOf(CollectionsMarshal.AsSpan(_messages), action);

    private bool ComesBefore(in Envelope<TMessage> queued, in Envelope<TMessage> sent)
    {
        var order = queued.CompareTo(sent);
        return order < 0 || (network == Network.Ordered && queued.IsOnLinkOf(sent));
    }
}
