using System.Text;
using System.Text.RegularExpressions;

namespace Interview.Exchange.Items;

/// <summary>Generates unique file names from question IDs or titles.</summary>
/// <param name="taken">The names that other files have.</param>
internal sealed partial class FileNames(params IEnumerable<string> taken)
{
    private const int MaxLength = 50;

    private readonly HashSet<string> _taken = new(taken, StringComparer.Ordinal);
    private readonly Dictionary<string, int> _lastNumbers = [with(StringComparer.Ordinal)];

    /// <summary>A name in lower-case words with hyphens that no other file has.</summary>
    public string Next(Item item)
    {
        var name = FromId(item);
        if (name.Length == 0)
        {
            name = Slugify(BankText.GetTitle(item));
        }

        return Reserve(name.Length > 0 ? name : "question");
    }

    /// <summary>Determines whether a question's ID alone says that it's the subject's file of that name.</summary>
    /// <remarks>
    /// Different IDs can give the same name: it drops the subject, most symbols, and a long ID's end.
    /// </remarks>
    public static bool IsIdentified(Item item, string subject, string name)
    {
        // The site's exports have random IDs, which are unique without their subject.
        var isRandom = Guid.TryParse(name, out _);
        if (item.Id == $"{subject}/{name}" || isRandom)
        {
            return true;
        }

        // Other programs count from q1 in every file.
        var isCounter = item.File is null && item.Id.Any(char.IsDigit);
        return !isCounter && item.Id.Replace('_', '-').Equals(name, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Reserves a name, appending a number if it's taken.</summary>
    public string Reserve(string name)
    {
        // Thousands of questions may share a title, so resume from the last number used.
        var number = _lastNumbers.GetValueOrDefault(name, 1);
        var candidate = number == 1 ? name : $"{name}-{number}";
        while (!_taken.Add(candidate))
        {
            number++;
            candidate = $"{name}-{number}";
        }

        if (number > 1)
        {
            _lastNumbers[name] = number;
        }

        return candidate;
    }

    /// <summary>Converts text to a lowercase, hyphenated slug, which is empty if no characters are usable.</summary>
    public static string Slugify(string text)
    {
        // Strip accents: "café" becomes "cafe".
        var letters = AccentsRegex().Replace(text.Normalize(NormalizationForm.FormD), "");
        var words = NonAlphanumericRegex().Replace(letters.ToLowerInvariant(), "-").Trim('-');
        if (words.Length <= MaxLength)
        {
            return words;
        }

        var lastHyphen = words.LastIndexOf('-', MaxLength);
        var end = lastHyphen > 0 ? lastHyphen : MaxLength;
        return words[..end];
    }

    private static string FromId(Item item) => Slugify(item.Id[(item.Id.LastIndexOf('/') + 1)..]);

    [GeneratedRegex(@"\p{Mn}+", RegexOptions.NonBacktracking)]
    private static partial Regex AccentsRegex();

    [GeneratedRegex("[^a-z0-9]+", RegexOptions.NonBacktracking)]
    private static partial Regex NonAlphanumericRegex();
}
