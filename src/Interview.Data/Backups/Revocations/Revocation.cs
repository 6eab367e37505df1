using Interview.Data.Model;

namespace Interview.Data.Backups.Revocations;

/// <summary>A change of access, or a deletion, that restoring a backup must not undo.</summary>
/// <param name="Description">The description shown to the operator.</param>
/// <param name="Apply">Applies it to the restored database, and returns false if that wasn't necessary.</param>
internal sealed record Revocation(string Description, Func<InterviewDb, Task<bool>> Apply);
