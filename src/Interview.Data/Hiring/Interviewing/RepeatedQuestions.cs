using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Finds the questions of an interview that its candidate has had in a test or another interview.</summary>
internal static class RepeatedQuestions
{
    /// <summary>Returns their indexes in the interview.</summary>
    /// <param name="records">The candidate's records that the member may know about.</param>
    public static async Task<ImmutableHashSet<int>> List(
        InterviewDb db, LiveInterviewRow interview, List<CandidateRow> records, CancellationToken cancel)
    {
        var sessions = records.ConvertAll(row => row.SessionId);
        var inTests = await db.SessionItems.Where(item => sessions.Contains(item.SessionId))
            .Select(item => item.QuestionId)
            .ToListAsync(cancel);
        var ids = records.ConvertAll(row => row.Id);
        var others = await db.LiveInterviews
            .Where(row => ids.Contains(row.CandidateId) && row.Id != interview.Id && row.FrozenReport == null)
            .Where(row => row.StartedAt != null || db.Scorecards.Any(card => card.InterviewId == row.Id))
            .ToListAsync(cancel);
        var earlier = others.FindAll(
            row => interview.StartedAt is null || (row.StartedAt ?? row.CreatedAt) <= interview.StartedAt);
        var inInterviews = earlier.SelectMany(row => LiveInterviewItem.Deserialize(row.Items)).Select(item => item.Id);

        var tests = records.ConvertAll(row => row.AssessmentId);
        var sets = await db.Assessments.Where(row => tests.Contains(row.Id)).Select(row => row.SetId)
            .ToListAsync(cancel);
        var originals = await ListOriginals(
            db, [interview.SetId, .. sets, .. earlier.Select(row => row.SetId)], cancel);
        var seen = inTests.Concat(inInterviews).Select(GetOriginal).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. from entry in LiveInterviewItem.Deserialize(interview.Items).Index()
               where seen.Contains(GetOriginal(entry.Item.Id))
               select entry.Index,
        ];

        string GetOriginal(string id) => originals[id].FirstOrDefault() ?? id;
    }

    /// <summary>
    /// A team's copy of a public question has another ID, which only its set connects with the first.
    /// </summary>
    private static async Task<ILookup<string, string>> ListOriginals(
        InterviewDb db, List<Guid> sets, CancellationToken cancel)
    {
        var versions = await db.SetVersions.Where(row => sets.Contains(row.SetId))
            .Select(row => row.Frozen)
            .ToListAsync(cancel);
        return versions.SelectMany(json => SetSnapshot.Deserialize(json).Definition.Sections)
            .SelectMany(section => section.Parts.OfType<FixedPart>())
            .Where(part => part.CopyOf is not null)
            .ToLookup(part => part.Question, part => part.CopyOf!, StringComparer.Ordinal);
    }
}
