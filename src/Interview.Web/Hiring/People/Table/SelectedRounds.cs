using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Rounds;

namespace Interview.Web.Hiring.People.Table;

/// <summary>The rounds that are selected on any of the table's pages, up to the limit of one decision.</summary>
internal sealed class SelectedRounds
{
    private Dictionary<Guid, Decision?> _decisions = [];

    public bool IsFull => _decisions.Count >= CandidateDecisions.MaxRounds;

    /// <summary>How many of the rounds that were last added didn't fit.</summary>
    public int LeftOut { get; private set; }

    public bool Contains(CandidateRound round) => _decisions.ContainsKey(round.Id);

    /// <summary>Determines whether a group is selected, as far as the limit allows.</summary>
    public bool Covers(List<CandidateRound> rounds) => IsFull ? rounds.Exists(Contains) : rounds.TrueForAll(Contains);

    public void Add(IEnumerable<CandidateRound> rounds)
    {
        var added = rounds.Where(round => !Contains(round)).DistinctBy(round => round.Id).ToList();
        var room = CandidateDecisions.MaxRounds - _decisions.Count;
        foreach (var round in added.Take(room))
        {
            _decisions.Add(round.Id, round.Decision);
        }

        LeftOut = Math.Max(0, added.Count - room);
    }

    public void Remove(IEnumerable<CandidateRound> rounds)
    {
        _decisions = _decisions.ExceptBy(rounds.Select(round => round.Id), pair => pair.Key).ToDictionary();
        LeftOut = 0;
    }

    /// <summary>Also drops those that a colleague has decided since they were selected.</summary>
    public void KeepOnly(IEnumerable<CandidateRound> rounds)
    {
        _decisions = _decisions.Intersect(rounds.Select(round => KeyValuePair.Create(round.Id, round.Decision)))
            .ToDictionary();
        if (!IsFull)
        {
            LeftOut = 0;
        }
    }

    public void Clear() => KeepOnly([]);
}
