namespace Interview.Questions;

/// <summary>Reads question IDs: <c>subject/name</c>, or <c>reserved/pool/name</c> for a reserved question.</summary>
public static class QuestionIds
{
    internal const string ReservedFolder = "reserved";

    private const string ReservedPrefix = ReservedFolder + "/";

    public static bool IsReserved(string id) => GetReservedPool(id) is not null;

    /// <summary>The pool of a reserved question; null for any other.</summary>
    public static string? GetReservedPool(string id)
    {
        if (!id.StartsWith(ReservedPrefix, StringComparison.Ordinal))
        {
            return null;
        }

        return id.Split('/') is [_, var pool, _] ? pool : null;
    }

    /// <summary>The path of a question's file within a content folder.</summary>
    public static string GetFilePath(string id) => IsReserved(id) ? $"{id}.md" : $"questions/{id}.md";
}
