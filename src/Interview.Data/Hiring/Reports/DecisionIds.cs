using System.Buffers.Binary;
using Interview.Data.Hiring.People;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>Keeps the IDs of a person's decisions in the order in which they were made.</summary>
/// <remarks>An ID starts with the time, but the clock can go back, and nodes' clocks can differ.</remarks>
internal static class DecisionIds
{
    private const int BitsAfterTime = 80;

    /// <summary>Returns the given ID, or a later one if these people have a decision that would follow it.</summary>
    public static async Task<Guid> PlaceLast(TeamContext context, List<Guid> candidates, Guid id)
    {
        var db = context.Db;
        var records = await CandidateIdentity.ListRecords(context, candidates);
        var interviews = db.LiveInterviews.Where(row => records.Contains(row.CandidateId)).Select(row => row.Id);
        var later = await db.Decisions.Where(row => records.Contains(row.CandidateId)).Select(row => row.Id)
            .Concat(db.InterviewDecisions.Where(row => interviews.Contains(row.InterviewId)).Select(row => row.Id))
            .Where(other => other >= id)
            .ToListAsync();
        if (later.Count == 0)
        {
            return id;
        }

        var bytes = new byte[16];
        BinaryPrimitives.WriteUInt128BigEndian(bytes, ToNumber(later.Max()) + 1);
        return new Guid(bytes, bigEndian: true);
    }

    /// <summary>Returns the time that an ID starts with.</summary>
    public static DateTimeOffset GetTime(Guid id) =>
        DateTimeOffset.FromUnixTimeMilliseconds((long)(ToNumber(id) >> BitsAfterTime));

    private static UInt128 ToNumber(Guid id) => BinaryPrimitives.ReadUInt128BigEndian(id.ToByteArray(bigEndian: true));
}
