using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Interview.Data.Hiring.Leaks;

/// <summary>Hashes a text's overlapping runs of tokens, most of which survive light editing.</summary>
/// <remarks>The hashes differ between processes, so they can't be stored.</remarks>
internal static partial class Shingles
{
    private const int WordsPerShingle = 3;
    private const int CodeTokensPerShingle = 8;

    private static readonly FrozenSet<string> Keywords = FrozenSet.Create(
        StringComparer.Ordinal,
        ("False None True and as break class continue def del elif else except finally for from if import in is "
        + "lambda not or pass raise return self try while with yield").Split(' '));

    /// <summary>Returns the shingle hashes of prose, ignoring case and punctuation.</summary>
    public static HashSet<int> FromProse(string text) =>
        Hash([.. WordRegex().Matches(text.ToUpperInvariant()).Select(word => word.Value)], WordsPerShingle);

    /// <summary>Returns the shingle hashes of Python code, ignoring names, strings, comments, and layout.</summary>
    public static HashSet<int> FromPython(string code)
    {
        var tokens = CodeTokenRegex().Matches(CommentOrStringRegex().Replace(code, " "))
            .Select(token => IsName(token.Value) ? "name" : token.Value);
        return Hash([.. tokens], CodeTokensPerShingle);
    }

    private static bool IsName(string token) =>
        (char.IsLetter(token[0]) || token[0] == '_') && !Keywords.Contains(token);

    private static HashSet<int> Hash(string[] tokens, int length)
    {
        var shingles = new HashSet<int>();
        for (var start = 0; start + length <= tokens.Length; start++)
        {
            shingles.Add(StringComparer.Ordinal.GetHashCode(string.Join(' ', tokens, start, length)));
        }

        return shingles;
    }

    [GeneratedRegex(@"\w+", RegexOptions.NonBacktracking)]
    private static partial Regex WordRegex();

    [GeneratedRegex(@"\w+|\S", RegexOptions.NonBacktracking)]
    private static partial Regex CodeTokenRegex();

    [GeneratedRegex("""#.*|"{3}[\s\S]*?"{3}|'{3}[\s\S]*?'{3}|"[^"\n]*"|'[^'\n]*'""", RegexOptions.NonBacktracking)]
    private static partial Regex CommentOrStringRegex();
}
