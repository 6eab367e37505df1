using System.Runtime.InteropServices;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters;

/// <summary>Caches handler results, because a search sees the same state and input many times.</summary>
/// <remarks>Caching is safe because handlers are pure functions.</remarks>
internal sealed class ReactionCache<TState, TMessage>(
    ClusterReactions<TState, TMessage> reactions, ClusterDraft<TState, TMessage> draft)
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    /// <summary>The cache is cleared at this size, which affects speed but not results.</summary>
    private const int MaxEntries = 1 << 16;

    private const int MaxBytes = 32 * 1024 * 1024;

    private readonly Dictionary<CacheKey, Reaction<TState, TMessage>> _cache = [];
    private readonly Effects<TMessage> _effects = new();
    private long _bytes;

    /// <summary>Returns the target process's reaction to an action, or null if no handler runs.</summary>
    public Reaction<TState, TMessage>? GetOrAdd(ClusterState<TState, TMessage> state, ClusterAction action)
    {
        if (action.Kind is not (ClusterActionKind.Deliver or ClusterActionKind.FireTimer or ClusterActionKind.Restart))
        {
            return null;
        }

        var before = state.NodeParts[action.Process];
        var jumps = state.ClockJumps.Count == 0 ? 0 : state.ClockJumps[action.Process];
        var key = new CacheKey(before.Digest, action, jumps);
        if (_cache.TryGetValue(key, out var cached) && before.Equals(cached.Before))
        {
            return cached;
        }

        if (_cache.Count == MaxEntries || _bytes > MaxBytes)
        {
            _cache.Clear();
            _bytes = 0;
        }

        _effects.Clear();
        reactions.React(state, action, _effects, out var after);
        var isWithoutEffect = reactions.IsWithoutEffect(state, action, after, _effects);
        var reaction = draft.GetReaction(action.Process, before, after, _effects, isWithoutEffect);
        _cache[key] = reaction;
        _bytes += reaction.After.Bytes + reaction.Sent.Sum(sent => (long)sent.Bytes);
        return reaction;
    }

    /// <summary>The cache key: everything that a reaction depends on.</summary>
    [StructLayout(LayoutKind.Auto)]
    private readonly record struct CacheKey(ulong State, ClusterAction Action, int ClockJumps)
    {
        public override int GetHashCode() => unchecked(
            (int)SplitMix64.Mix(State ^ Action.Digest ^ (ulong)((Action.Other << 16) + (Action.Process << 8))));
    }
}
