namespace Interview.Simulation.Programs;

/// <summary>Runs Redis commands.</summary>
public static class RedisKeys
{
    /// <summary>What the TTL command returns for a missing key.</summary>
    public const long Missing = -2;

    /// <summary>What the TTL command returns for a key that never expires.</summary>
    internal const long NoExpiry = -1;

    /// <summary>Returns the next state and the reply, which is empty for nil, and 1 for OK.</summary>
    internal static (ProgramState State, Sequence<long> Reply) Execute(
        ProgramState state, int key, KeyStatement statement, Func<string, long> locals)
    {
        var value = state.Values[key];
        var exists = state.Ttls[key] != Missing;
        return statement switch
        {
            GetKey => (state, exists ? [value] : []),
            SetKey { OnlyIfMissing: true } when exists => (state, []),
            SetKey set => (Put(state, key, set.Value.Evaluate(locals), set.TtlSeconds ?? NoExpiry), [1]),
            IncrementKey increment => Increment(state, key, increment.Amount),
            ExpireKey expire when exists => (Put(state, key, value, expire.TtlSeconds), [1]),
            DeleteKey delete when exists && IsExpected(value, delete, locals) => (Remove(state, key), [1]),
            ExpireKey or DeleteKey => (state, [0]),
        };
    }

    internal static ProgramState AdvanceTime(ProgramState state, long seconds)
    {
        foreach (var (key, ttl) in state.Ttls.Index().Where(entry => entry.Item > 0))
        {
            state = ttl > seconds ? Put(state, key, state.Values[key], ttl - seconds) : Remove(state, key);
        }

        return state;
    }

    private static (ProgramState State, Sequence<long> Reply) Increment(ProgramState state, int key, long amount)
    {
        var value = state.Values[key] + amount;
        var ttl = state.Ttls[key] == Missing ? NoExpiry : state.Ttls[key];
        return (Put(state, key, value, ttl), [value]);
    }

    private static bool IsExpected(long value, DeleteKey delete, Func<string, long> locals) =>
        delete.Expected is null || delete.Expected.Evaluate(locals) == value;

    private static ProgramState Remove(ProgramState state, int key) => Put(state, key, 0, Missing);

    private static ProgramState Put(ProgramState state, int key, long value, long ttl) =>
        state with { Values = state.Values.With(key, value), Ttls = state.Ttls.With(key, ttl) };
}
