namespace Interview.Simulation.Formulas.Resilience;

/// <summary>Strategies for randomizing retry delays so that clients don't retry in sync.</summary>
internal enum Jitter
{
    /// <summary>Every client waits the full exponential delay.</summary>
    None,

    /// <summary>A random delay from 0 to the exponential delay.</summary>
    Full,

    /// <summary>A random delay from half of the exponential delay to all of it.</summary>
    Equal,

    /// <summary>A random delay from the base to three times the previous delay.</summary>
    Decorrelated,
}
