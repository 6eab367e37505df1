using Interview.Questions.Scripts;

namespace Interview.Mocks.Listening;

/// <summary>Suggests which points a candidate's words make. The candidate has the last word.</summary>
internal sealed class Listener
{
    /// <summary>Whether a message or a line of notes seems to make a point.</summary>
    public bool Hears(RubricPoint point, Utterance text) => Hears(point.Heard, text);

    /// <summary>Whether a text affirms one of the phrases, such as those of a red flag.</summary>
    public bool Hears(Phrases phrases, Utterance text) => !IsKeywordList(text) && phrases.AreAffirmedIn(text);

    /// <summary>Sorts passages by how close they are to a point, the closest first.</summary>
    public IEnumerable<T> Rank<T>(RubricPoint point, IEnumerable<T> passages, Func<T, Utterance> getText)
    {
        var stems = Stems.Of($"{point.Text} {point.Model}").Except(Stems.Empty).ToList();
        return passages.OrderByDescending(passage => Hears(point, getText(passage)))
            .ThenByDescending(passage => getText(passage).Stems.Intersect(stems).Count());
    }

    /// <summary>Splits a message or a document into passages that can be read at a glance.</summary>
    public static IEnumerable<Utterance> SplitPassages(Utterance text) => text.Sentences;

    public static bool IsKeywordList(Utterance text) => text.Length >= 8 && !text.Stems.Any(Stems.Empty.Contains);
}
