using System.Collections.Immutable;

namespace Interview.Questions.Reading;

/// <summary>Reads <c>synonyms.yaml</c>.</summary>
internal static class SynonymsReader
{
    public const string FileName = "synonyms.yaml";

    /// <summary>The groups of terms that search treats as the same, each separated by commas.</summary>
    public static ImmutableArray<string> Read(BankFile file)
    {
        var root = YamlReader.ReadFile(file);
        if (root is null)
        {
            return [];
        }

        var groups = new Fields(root, file.Faults, ["synonyms"]).Texts("synonyms");
        foreach (var group in groups.Where(group => !group.Value.Trim(',', ' ').Contains(',')))
        {
            file.Faults.Add(group.Line, "This group has only one term.", "Separate two or more terms with commas.");
        }

        return [.. groups.Select(group => group.Value)];
    }
}
