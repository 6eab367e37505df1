using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Rounds;

namespace Interview.Web.Hiring.People.Table;

/// <summary>The rounds that are selected on any of the table's pages, up to the limit of one decision.</summary>
internal sealed class SelectedRounds
{
    private readonly HashSet<Guid> _ids = [];

    public bool IsFull => _ids.Count >= CandidateDecisions.MaxRounds;

    /// <summary>How many of the rounds that were last added didn't fit.</summary>
    public int LeftOut { get; private set; }

    public bool Contains(CandidateRound round) => _ids.Contains(round.Id);

    /// <summary>Determines whether a group is selected, as far as the limit allows.</summary>
    public bool Covers(List<CandidateRound> rounds) => IsFull ? rounds.Exists(Contains) : rounds.TrueForAll(Contains);

    public void Add(IEnumerable<CandidateRound> rounds)
    {
        var added = rounds.Where(round => !Contains(round)).Select(round => round.Id).Distinct().ToList();
        var room = CandidateDecisions.MaxRounds - _ids.Count;
        _ids.UnionWith(added.Take(room));
        LeftOut = Math.Max(0, added.Count - room);
    }

    public void Remove(IEnumerable<CandidateRound> rounds)
    {
        _ids.ExceptWith(rounds.Select(round => round.Id));
        LeftOut = 0;
    }

    public void KeepOnly(IEnumerable<CandidateRound> rounds)
    {
        _ids.IntersectWith(rounds.Select(round => round.Id));
        if (!IsFull)
        {
            LeftOut = 0;
        }
    }

    public void Clear() => KeepOnly([]);
}
