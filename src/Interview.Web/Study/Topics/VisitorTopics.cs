using Interview.Practice.Estimates;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Topics;

/// <summary>The current visitor's way through the topics, loaded at most once per request.</summary>
internal sealed class VisitorTopics(
    TopicCatalog catalog, BankSyllabus syllabus, VisitorDay day, VisitorProgress progress, TimeProvider time)
{
    /// <summary>Each topic's path, by slug.</summary>
    public Task<IReadOnlyDictionary<string, TopicPath>> Paths => field ??= LoadPaths();

    /// <summary>Lists the topics with a step left: shaky ones, then others that are begun, and then the rest.</summary>
    public async Task<IEnumerable<TopicPath>> ListUnfinished()
    {
        var paths = await Paths;
        var summary = await day.Summary;
        var taught = syllabus.WithOwnQuestions([], round: summary.Round).Topics.Select(topic => topic.Slug);
        return taught.Concat(paths.Keys)
            .Except(summary.SetAside.Select(action => action.Subject), StringComparer.Ordinal)
            .Select(slug => paths[slug])
            .OrderByDescending(path => path.Standing == TopicStanding.Shaky)
            .ThenByDescending(path => path.Standing != TopicStanding.New || path.IsRead)
            .Where(path => path.OpenSteps.Any());
    }

    private async Task<IReadOnlyDictionary<string, TopicPath>> LoadPaths()
    {
        var statuses = (await day.Summary).Topics;
        var saved = await progress.SavedItems;
        var skills = await progress.Skills;
        var now = time.GetUtcNow();
        return catalog.All.ToDictionary(
            topic => topic.Slug,
            topic => new TopicPath(topic, statuses.GetValueOrDefault(topic.Slug), saved, skills, now),
            StringComparer.Ordinal);
    }
}
