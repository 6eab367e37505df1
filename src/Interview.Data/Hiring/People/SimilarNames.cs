using System.Globalization;
using System.Text;

namespace Interview.Data.Hiring.People;

/// <summary>Finds names that may be the same person's. A match is only a suggestion.</summary>
internal sealed class SimilarNames(string name)
{
    // In a shorter word, one letter makes another name: Ana, Ada.
    private const int MinLengthForTypo = 4;

    private readonly List<string> _words = ListWords(name);

    /// <summary>Returns a key that ignores only case, accents, punctuation, and word order.</summary>
    public static string Normalize(string name) => string.Join(' ', ListWords(name).Order(StringComparer.Ordinal));

    /// <summary>Ignores case, accents, word order, a missing word, initials, and one typo in each word.</summary>
    public bool Matches(string other)
    {
        var otherWords = ListWords(other);
        var shorter = _words.Count <= otherWords.Count ? _words : otherWords;
        var unmatched = (_words.Count <= otherWords.Count ? otherWords : _words).ToList();
        var hasWholeWord = false;

        // Initials go last, so that they can't take the place of a whole word.
        foreach (var word in shorter.OrderByDescending(word => word.Length))
        {
            var index = unmatched.FindIndex(candidate => AreNearlyEqual(word, candidate));
            if (index >= 0)
            {
                hasWholeWord = true;
            }
            else
            {
                index = unmatched.FindIndex(candidate => IsInitial(word, candidate) || IsInitial(candidate, word));
            }

            if (index < 0)
            {
                return false;
            }

            unmatched.RemoveAt(index);
        }

        return hasWholeWord;
    }

    private static List<string> ListWords(string text)
    {
        var letters = text.Normalize(NormalizationForm.FormD)
            .Where(character => char.GetUnicodeCategory(character) != UnicodeCategory.NonSpacingMark)
            .Select(character => char.IsLetterOrDigit(character) ? char.ToUpperInvariant(character) : ' ');
        return [.. string.Concat(letters).Split(' ', StringSplitOptions.RemoveEmptyEntries)];
    }

    private static bool IsInitial(string initial, string word) =>
        initial is [var letter] && char.IsLetter(letter) && word[0] == letter;

    private static bool AreNearlyEqual(string a, string b)
    {
        if (a == b)
        {
            return true;
        }

        if (Math.Max(a.Length, b.Length) < MinLengthForTypo || a.Any(char.IsDigit))
        {
            return false;
        }

        // Without their common start and end, at most one letter is left of each, or two that were swapped.
        var start = a.AsSpan().CommonPrefixLength(b);
        var restOfA = a.AsSpan(start);
        var restOfB = b.AsSpan(start);
        while (!restOfA.IsEmpty && !restOfB.IsEmpty && restOfA[^1] == restOfB[^1])
        {
            restOfA = restOfA[..^1];
            restOfB = restOfB[..^1];
        }

        var isSwap = restOfA is [var first, var second] && restOfB.SequenceEqual([second, first]);
        return isSwap || (restOfA.Length <= 1 && restOfB.Length <= 1);
    }
}
