using Interview.Data.Model;
using Interview.Judge;

namespace Interview.Data.Code;

/// <summary>The verdict values stored in answer rows.</summary>
internal static class StoredVerdicts
{
    /// <summary>The value for autosaved code that hasn't been judged yet.</summary>
    public const string Pending = "pending";

    /// <summary>The stored value of <see cref="Verdict.Unknown"/>, for use in queries.</summary>
    public const string Unknown = "unknown";

    /// <summary>Gets an answer's verdict, or null if it isn't code or hasn't been judged yet.</summary>
    public static Verdict? Find(AttemptRow? row) => row?.Verdict is { } word ? VerdictWords.Find(word) : null;
}
