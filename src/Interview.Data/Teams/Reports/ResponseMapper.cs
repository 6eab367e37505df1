using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Fix;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.Order;

namespace Interview.Data.Teams.Reports;

/// <summary>
/// Maps responses from the original question to its corrected version by matching the text of its parts.
/// </summary>
internal sealed class ResponseMapper
{
    private readonly Question _asked;
    private readonly Question _corrected;
    private readonly ImmutableArray<QuestionPart> _before;
    private readonly ImmutableArray<QuestionPart> _after;

    /// <summary>Maps each surviving part's old position to its new position.</summary>
    private readonly Dictionary<int, int> _places = [];

    /// <summary>Pairs the parts of two texts.</summary>
    /// <param name="asked">The variant that was asked.</param>
    /// <param name="corrected">The same variant of the corrected text.</param>
    /// <param name="same">The reworded parts that the team confirmed as equivalent, from old to new position.</param>
    public ResponseMapper(Question asked, Question corrected, IReadOnlyDictionary<int, int> same)
    {
        _asked = asked;
        _corrected = corrected;
        _before = QuestionPart.Extract(asked);
        _after = QuestionPart.Extract(corrected);
        MatchParts((old, now) => now.Text == old.Text);
        Reworded =
        [
            .. _before.Where(old => !_places.ContainsKey(old.Place))
                .Select(old => new RewordedPart(old, [.. ListUnmatched(old)]))
                .Where(part => !part.Choices.IsEmpty),
        ];
        MatchParts((old, now) => same.GetValueOrDefault(old.Place, -1) == now.Place);
    }

    /// <summary>The parts whose text no longer appears but may have been reworded.</summary>
    public ImmutableArray<RewordedPart> Reworded { get; }

    /// <summary>
    /// Returns the equivalent response to the corrected question. Null if it refers to a removed part, or if the answer
    /// key requires a part that the candidate never saw.
    /// </summary>
    public string? Map(string response)
    {
        var carried = _corrected switch
        {
            ChoiceQuestion choice =>
                AreMatched(part => choice.Options[part.Place].IsRight) ? MapChoices(response) : null,
            FixQuestion => AreMatched(_ => true) ? MapChoices(response) : null,
            OrderQuestion => Reorder(response.Split(','), ','),
            ClozeQuestion => Reorder(response.Split(ClozeQuestion.Separator), ClozeQuestion.Separator),
            MatchQuestion match => AreMatched(part => match.Rows.Any(row => row.Partner == part.Place))
                ? Reorder([.. response.Split(',').Select(MapIndex)], ',')
                : null,
            _ => response,
        };
        return carried is null ? null : _corrected.Read(carried).Response;
    }

    private void MatchParts(Func<QuestionPart, QuestionPart, bool> isSame)
    {
        foreach (var old in _before.Where(old => !_places.ContainsKey(old.Place)))
        {
            if (ListUnmatched(old).FirstOrDefault(now => isSame(old, now)) is { } found)
            {
                _places[old.Place] = found.Place;
            }
        }
    }

    private IEnumerable<QuestionPart> ListUnmatched(QuestionPart old) =>
        _after.Where(now => now.IsRow == old.IsRow && !_places.ContainsValue(now.Place));

    private bool AreMatched(Func<QuestionPart, bool> isNeeded) =>
        _after.Where(isNeeded).All(part => _places.ContainsValue(part.Place));

    private string MapChoices(string response) => string.Join(',', response.Split(',').Select(MapIndex));

    /// <summary>
    /// Maps a part's index to its new value. A removed part maps to a value that no question accepts.
    /// </summary>
    private string MapIndex(string place)
    {
        if (place.Length == 0)
        {
            return "";
        }

        if (_places.TryGetValue(int.Parse(place, CultureInfo.InvariantCulture), out var now))
        {
            return now.ToString(CultureInfo.InvariantCulture);
        }

        return "?";
    }

    /// <summary>
    /// Puts the entries for steps, gaps, or rows in their new order. Null if one was added or removed.
    /// </summary>
    private string? Reorder(string[] entries, char separator)
    {
        var (firstBefore, firstAfter) = _asked is MatchQuestion ? (_asked.OptionCount, _corrected.OptionCount) : (0, 0);
        var moved = _places.Where(pair => pair.Key >= firstBefore).OrderBy(pair => pair.Value).ToList();
        return moved.Count == entries.Length && moved.Count == _after.Length - firstAfter
            ? string.Join(separator, moved.Select(pair => entries[pair.Key - firstBefore]))
            : null;
    }
}
