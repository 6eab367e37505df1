using System.Collections.Immutable;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>The result of importing a question set folder.</summary>
/// <param name="Set">The set's ID, or null if nothing was saved.</param>
/// <param name="Problems">The errors, each with its file name. Empty on success, and if the member canceled.</param>
internal sealed record FolderImportResult(Guid? Set, ImmutableArray<string> Problems)
{
    /// <summary>The result when nothing in the folder was saved.</summary>
    public static FolderImportResult Fail(params ImmutableArray<string> problems) => new(null, problems);
}
