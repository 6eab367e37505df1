using System.Collections.Immutable;

namespace Interview.Questions.Scripts;

/// <summary>A sequence of stems to match. Stop words may come between them, and any words at a gap.</summary>
/// <param name="Parts">Its stems and gaps.</param>
public readonly record struct Phrase(ImmutableArray<string> Parts)
{
    /// <summary>The maximum number of expansions of a phrase. Each slash multiplies them.</summary>
    private const int MaxExpansions = 2000;

    /// <summary>Its stems, without the gaps.</summary>
    public IEnumerable<string> Words => Parts.Where(part => part != Stems.Gap);

    /// <summary>Expands a phrase's alternatives: "was read/seen" becomes "was read" and "was seen".</summary>
    /// <param name="read">Turns words into stems.</param>
    public static IEnumerable<Phrase> Read(string written, Func<string, string[]> read)
    {
        IEnumerable<string> expansions = [""];
        foreach (var word in written.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            var alternatives = word.Split('/');
            expansions = expansions.SelectMany(start => alternatives.Select(alternative => $"{start} {alternative}"));
        }

        return expansions
            .Take(MaxExpansions)
            .Select(text => new Phrase([.. read(text)]))
            .Where(phrase => phrase.Words.Any());
    }

    /// <summary>Returns the start index of each match in a text.</summary>
    /// <param name="text">The stems of the text.</param>
    /// <param name="reach">The maximum number of content words that a gap matches.</param>
    internal IEnumerable<int> FindIn(string[] text, int reach)
    {
        var first = Parts[0] == Stems.Gap ? Words.First() : Parts[0];
        for (var start = Array.IndexOf(text, first); start >= 0; start = Array.IndexOf(text, first, start + 1))
        {
            if (BeginsAt(text, start, reach))
            {
                yield return start;
            }
        }
    }

    private bool BeginsAt(string[] text, int position, int reach)
    {
        var skipsLeft = 0;
        foreach (var part in Parts)
        {
            if (part == Stems.Gap)
            {
                skipsLeft = reach;
                continue;
            }

            while (position < text.Length && text[position] != part)
            {
                if (!Stems.StopWords.Contains(text[position]))
                {
                    if (skipsLeft <= 0)
                    {
                        return false;
                    }

                    skipsLeft--;
                }

                position++;
            }

            if (position == text.Length)
            {
                return false;
            }

            position++;
            skipsLeft = 0;
        }

        return true;
    }
}
