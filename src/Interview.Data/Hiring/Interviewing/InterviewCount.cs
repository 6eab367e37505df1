using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>The number of a set's interviews that need the same next step.</summary>
/// <param name="Title">The set's title.</param>
public sealed record InterviewCount(Guid Set, string Title, int Count)
{
    /// <summary>Counts interviews by set, with the newest set first.</summary>
    internal static Task<List<InterviewCount>> Load(
        InterviewDb db, IQueryable<LiveInterviewRow> rows, CancellationToken cancel) => (
            from row in rows
            join set in db.QuestionSets on row.SetId equals set.Id
            group row by new { set.Id, set.Title } into interviews
            orderby interviews.Key.Id descending
            select new InterviewCount(interviews.Key.Id, interviews.Key.Title, interviews.Count())).ToListAsync(cancel);
}
