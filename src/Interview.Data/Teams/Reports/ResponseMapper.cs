using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds;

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
    private readonly Dictionary<int, int> _indexes = [];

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
        MatchParts((oldPart, newPart) => newPart.Text == oldPart.Text);
        Reworded =
        [
            .. _before.Where(oldPart => !_indexes.ContainsKey(oldPart.Index))
                .Select(oldPart => new RewordedPart(oldPart, [.. ListUnmatched(oldPart)]))
                .Where(part => !part.Choices.IsEmpty),
        ];
        MatchParts((oldPart, newPart) => same.TryGetValue(oldPart.Index, out var index) && index == newPart.Index);
    }

    /// <summary>The parts whose text no longer appears but may have been reworded.</summary>
    public ImmutableArray<RewordedPart> Reworded { get; }

    /// <summary>
    /// Returns the equivalent response to the corrected question. Null if it refers to a removed part, or if the answer
    /// key requires a part that the candidate never saw.
    /// </summary>
    public string? Map(string response)
    {
        var parts = new PartMap(_asked, _indexes, _after.Length);
        var mapped = QuestionKinds.Get(_corrected).MapResponse(_corrected, response, parts);
        return mapped is null ? null : _corrected.Read(mapped).Response;
    }

    private void MatchParts(Func<QuestionPart, QuestionPart, bool> isSame)
    {
        foreach (var oldPart in _before.Where(part => !_indexes.ContainsKey(part.Index)))
        {
            if (ListUnmatched(oldPart).FirstOrDefault(newPart => isSame(oldPart, newPart)) is { } found)
            {
                _indexes[oldPart.Index] = found.Index;
            }
        }
    }

    private IEnumerable<QuestionPart> ListUnmatched(QuestionPart oldPart) =>
        _after.Where(newPart => newPart.IsRow == oldPart.IsRow && !_indexes.ContainsValue(newPart.Index));
}
