namespace Interview.Simulation.Programs;

/// <summary>A Redis command. It never waits, and a rollback doesn't undo it.</summary>
public closed record KeyStatement(string Key) : Statement;

/// <summary><c>get cache -> v</c>.</summary>
public sealed record GetKey(string Key, string Local) : KeyStatement(Key);

/// <summary><c>set lock = 1 nx ex 10</c>. In the short notation, a failed <c>nx</c> ends the thread.</summary>
public sealed record SetKey(string Key, Expression Value, bool OnlyIfMissing, long? TtlSeconds) : KeyStatement(Key);

/// <summary><c>del lock</c>, or <c>del lock if 1</c> to delete it only if it has that value.</summary>
public sealed record DeleteKey(string Key, Expression? Expected) : KeyStatement(Key);

/// <summary><c>incr hits by 2 -> v</c>.</summary>
public sealed record IncrementKey(string Key, long Amount, string? Local) : KeyStatement(Key);

/// <summary><c>expire lock 10</c>: sets a TTL.</summary>
public sealed record ExpireKey(string Key, long TtlSeconds) : KeyStatement(Key);
