using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Sessions;

namespace Interview.Data.Hiring.People.Table;

/// <summary>Ranks a set's interviews. An edit that would give a test a separate ranking gives them one, too.</summary>
/// <remarks>No one re-scores interviews or confirms a new key for them, so other edits get a note.</remarks>
internal sealed class InterviewRanker(TeamContext context, QuestionSnapshots snapshots, CancellationToken cancel)
{
    /// <summary>Lists the newest ranking first, and each with its best recommendation first.</summary>
    public async Task<List<HiringStage>> Rank(IEnumerable<InterviewStage> stages)
    {
        // Everyone's own answers differ, so talks about a test are one ranking, whatever was edited.
        var byKind = stages.ToLookup(stage => stage.Interview.IsAboutTest);
        var marked = new List<InterviewStage>();
        var rankings = new List<Ranking>();
        var versions = byKind[false].GroupBy(stage => stage.Interview.Version);
        foreach (var version in versions.OrderByDescending(group => group.Key))
        {
            var interview = version.First().Interview;
            var (ranking, effect) = await FindRanking(interview, rankings);
            if (ranking is null)
            {
                ranking = new Ranking(interview, marked.Min(stage => (DateTimeOffset?)stage.Interview.At));
                rankings.Add(ranking);
            }

            var isEdited = effect != EditEffect.None;
            marked.AddRange(version.Select(
                stage => stage with { QuestionsChangedAt = ranking.ChangedAt, HasEarlierWording = isEdited }));
        }

        return
        [
            .. byKind[true].Concat(marked)
                .OrderByDescending(stage => stage.Interview.IsAboutTest)
                .ThenByDescending(stage => stage.QuestionsChangedAt ?? DateTimeOffset.MaxValue)
                .ThenByDescending(stage => stage.Interview.AverageRecommendation)
                .ThenByDescending(stage => stage.Interview.Share),
        ];
    }

    /// <summary>Tries every later ranking, because an edit may have been taken back.</summary>
    private async Task<(Ranking?, EditEffect)> FindRanking(LiveInterview interview, List<Ranking> rankings)
    {
        foreach (var ranking in rankings)
        {
            if (await Compare(interview, ranking.Newest) is not EditEffect.Separate and var effect)
            {
                return (ranking, effect);
            }
        }

        return (null, EditEffect.None);
    }

    private async Task<EditEffect> Compare(LiveInterview earlier, LiveInterview later)
    {
        var unmatched = earlier.Items.Where(item => !item.IsExtra).ToList();
        var effects = new List<EditEffect> { EditEffect.None };
        foreach (var after in later.Items.Where(item => !item.IsExtra))
        {
            // A set's own copy of a question has a new ID, but the same title.
            var before = unmatched.Find(item => item.Id == after.Id)
                ?? unmatched.Find(item => item.Title == after.Title);
            if (before is null)
            {
                return EditEffect.Separate;
            }

            unmatched.Remove(before);
            effects.Add(await Compare(before, after));
            effects.Add(before.Points.Equals(after.Points) ? EditEffect.None : EditEffect.Rescored);
        }

        effects.Add(unmatched.Count == 0 ? EditEffect.None : EditEffect.Rescored);
        return effects.Max();
    }

    private async Task<EditEffect> Compare(LiveInterviewItem before, LiveInterviewItem after)
    {
        if (before.ContentHash == after.ContentHash)
        {
            return EditEffect.None;
        }

        var oldText = await snapshots.Load(context.Db, before.Id, before.ContentHash, cancel);
        var newText = await snapshots.Load(context.Db, after.Id, after.ContentHash, cancel);
        var effect = new QuestionEdit(oldText, newText, part: null).Summary.Effect;
        var hasOtherWordingAndKey = effect == EditEffect.Rescored && !TextComparison.IsSameWording(oldText, newText);
        var hasOtherOption = PartMatch.Suggest(TextComparison.PairVariants(oldText, newText)).HasReplacement;
        return hasOtherWordingAndKey || hasOtherOption ? EditEffect.Separate : effect;
    }

    private sealed record Ranking(LiveInterview Newest, DateTimeOffset? ChangedAt);
}
