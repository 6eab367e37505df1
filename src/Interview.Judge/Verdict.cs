namespace Interview.Judge;

/// <summary>The outcome of judging code.</summary>
public enum Verdict
{
    /// <summary>The code passes: every state was explored, and no other verdict applies.</summary>
    Holds,

    /// <summary>In some run, an <c>assert</c> fails or an exception isn't caught.</summary>
    Broken,

    /// <summary>A state is reachable from which <c>check</c> can never finish.</summary>
    Stuck,

    /// <summary>A behavior that the check requires to be possible occurs in no run.</summary>
    TooStrict,

    /// <summary>The search exhausted its budget. The code counts as neither correct nor incorrect.</summary>
    Unknown,

    /// <summary>The code has a syntax error or uses unsupported Python.</summary>
    Refused,
}

/// <summary>Converts between verdicts and their names in files and command output.</summary>
public static class VerdictWords
{
    /// <summary>Returns a verdict's name, such as <c>too-strict</c>.</summary>
    /// <param name="verdict">The verdict.</param>
    public static string Word(this Verdict verdict) =>
        verdict == Verdict.TooStrict ? "too-strict" : verdict.ToString().ToLowerInvariant();

    /// <summary>Returns the verdict with the given name, or null if there is none.</summary>
    /// <param name="word">The name to look up.</param>
    public static Verdict? Find(string word) =>
        Enum.GetValues<Verdict>().Cast<Verdict?>().FirstOrDefault(verdict => verdict!.Value.Word() == word);
}
