using System.Text.Json;

namespace Interview.Architecture.Tests;

/// <summary>Describes JSON for the compatibility lists.</summary>
internal static class JsonFieldPaths
{
    /// <summary>Lists the path of each field as jq writes it, such as <c>.runs[].mode</c>, after a prefix.</summary>
    public static IEnumerable<string> List(string prefix, JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Object => json.EnumerateObject().SelectMany(
            field => List($"{prefix}.{field.Name}", field.Value).Prepend($"{prefix}.{field.Name}")),
        JsonValueKind.Array => json.EnumerateArray().SelectMany(item => List($"{prefix}[]", item)),
        _ => [],
    };
}
