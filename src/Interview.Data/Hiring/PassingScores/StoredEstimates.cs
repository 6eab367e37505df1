using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Practice.Hiring;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.PassingScores;

/// <summary>The estimates of an assessment, by member and slot.</summary>
internal sealed record StoredEstimates(ImmutableArray<MemberEstimates> Judges)
{
    public static async Task<StoredEstimates> Load(InterviewDb db, Guid assessment, CancellationToken cancel)
    {
        var rows = await db.Estimates.Where(row => row.AssessmentId == assessment).ToListAsync(cancel);
        var rowsByMember = rows.GroupBy(row => row.MemberId).OrderBy(memberRows => memberRows.Key);
        var judges = rowsByMember.Select(memberRows => new MemberEstimates(
            Member: memberRows.Key,
            Estimates: memberRows.ToDictionary(row => row.Slot, row => row.Estimate),
            FollowsScores: memberRows.Any(row => row.FollowsScores)));
        return new StoredEstimates([.. judges]);
    }

    /// <summary>Returns the members who have estimated every slot.</summary>
    public List<MemberEstimates> ListComplete(ImmutableArray<SetSlot> slots) =>
        [.. Judges.Where(judge => slots.All(slot => judge.Estimates.ContainsKey(slot.Number)))];

    /// <summary>Returns the passing score, or null until enough members have finished estimating.</summary>
    public CutScore? ComputePassingScore(ImmutableArray<SetSlot> slots) => CutScore.Compute(
        [.. slots.Select(slot => slot.Points)],
        ListComplete(slots).Select(judge => slots.Select(slot => judge.Estimates[slot.Number])));
}

/// <summary>One member's estimates.</summary>
/// <param name="Estimates">The estimates, keyed by slot number.</param>
/// <param name="FollowsScores">Whether any estimate was made after a candidate had finished.</param>
internal sealed record MemberEstimates(Guid Member, Dictionary<int, int> Estimates, bool FollowsScores);
