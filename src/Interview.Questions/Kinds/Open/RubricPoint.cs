using System.Collections.Immutable;

namespace Interview.Questions.Kinds.Open;

/// <summary>A statement that a good answer makes, worth one point.</summary>
/// <param name="Text">The statement.</param>
/// <param name="Terms">Words by which it can be recognized; there may be none.</param>
public sealed record RubricPoint(RichText Text, ImmutableArray<string> Terms)
{
    /// <summary>Collapses each run of non-alphanumeric characters to one space.</summary>
    internal static string Bare(string text)
    {
        var spaced = string.Concat(text.Select(letter => char.IsLetterOrDigit(letter) ? letter : ' '));
        return string.Join(' ', spaced.Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }
}
