using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;

namespace Interview.Web.Hiring.People.Table;

/// <summary>The stages that are selected on any of the table's pages, up to the limit of one decision.</summary>
internal sealed class SelectedStages
{
    private Dictionary<Guid, Decision?> _decisions = [];

    public bool IsFull => _decisions.Count >= CandidateDecisions.MaxStages;

    /// <summary>How many of the stages that were last added didn't fit.</summary>
    public int LeftOut { get; private set; }

    public bool Contains(HiringStage stage) => _decisions.ContainsKey(stage.Id);

    /// <summary>Determines whether a group is selected, as far as the limit allows.</summary>
    public bool Covers(List<HiringStage> stages) => IsFull ? stages.Exists(Contains) : stages.TrueForAll(Contains);

    public void Add(IEnumerable<HiringStage> stages)
    {
        var added = stages.Where(stage => !Contains(stage)).DistinctBy(stage => stage.Id).ToList();
        var room = CandidateDecisions.MaxStages - _decisions.Count;
        foreach (var stage in added.Take(room))
        {
            _decisions.Add(stage.Id, stage.Decision);
        }

        LeftOut = Math.Max(0, added.Count - room);
    }

    public void Remove(IEnumerable<HiringStage> stages)
    {
        _decisions = _decisions.ExceptBy(stages.Select(stage => stage.Id), pair => pair.Key).ToDictionary();
        LeftOut = 0;
    }

    /// <summary>Also drops those that a colleague has decided since they were selected.</summary>
    public void KeepOnly(IEnumerable<HiringStage> stages)
    {
        _decisions = _decisions.Intersect(stages.Select(stage => KeyValuePair.Create(stage.Id, stage.Decision)))
            .ToDictionary();
        if (!IsFull)
        {
            LeftOut = 0;
        }
    }

    public void Clear() => KeepOnly([]);
}
