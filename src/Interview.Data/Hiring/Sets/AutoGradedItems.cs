using Interview.Data.Model;
using Interview.Data.Sessions;

namespace Interview.Data.Hiring.Sets;

internal static class AutoGradedItems
{
    /// <summary>Leaves out written answers and code. For a set without stored kinds, it reads the questions.</summary>
    public static async Task<List<SnapshotItem>> ListAutoGraded(
        this QuestionSnapshots questions, InterviewDb db, IReadOnlyList<SnapshotItem> items, CancellationToken cancel)
    {
        var withoutKind = items.Where(item => item.Kind is null).Select(item => (item.Question, item.ContentHash));
        var loaded = await questions.LoadAll(db, withoutKind, cancel);
        return [.. items.Where(item => (item.Kind ?? loaded[item.ContentHash].Kind) is not ("open" or "code"))];
    }
}
