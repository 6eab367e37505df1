using Interview.Playback.Formatting;
using Interview.Practice.Coaching;
using Interview.Practice.Estimates;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Questions;
using Interview.Web.Shared.Controls;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Topics;

/// <summary>The current visitor's way through the topics, loaded at most once per request.</summary>
internal sealed class VisitorTopics(
    TopicCatalog catalog,
    BankSyllabus syllabus,
    VisitorDay day,
    VisitorProgress progress,
    VisitorMistakes mistakes,
    TimeProvider time)
{
    /// <summary>Each topic's path, by slug.</summary>
    public Task<IReadOnlyDictionary<string, TopicPath>> Paths => field ??= LoadPaths();

    /// <summary>
    /// Lists what to do next, at most once for each topic: failed explanations, oldest first, then the topics with the
    /// most mistakes, and then the plan's next steps.
    /// </summary>
    public async Task<IEnumerable<NextTopic>> ListNext()
    {
        var paths = await Paths;
        var summary = await day.Summary;
        var excluded = summary.SetAside.Where(action => action.Kind == StudyActionKind.Excluded);
        var included = paths.Values
            .ExceptBy(excluded.Select(action => action.Subject), path => path.Outline.Slug, StringComparer.Ordinal)
            .ToList();

        var failed = from path in included
                     where path.Status is { LastTake.IsPassed: false, WouldTakeCount: true } && path.Outline.HasExplain
                     orderby path.Status!.LastTake!.At
                     select new NextTopic(path.Outline, TopicPath.ToMove(path.Steps[^1]), DescribeFailure(path));
        var mistaken = from path in included
                       where path.MistakeCount > 0
                       orderby path.MistakeCount descending
                       select new NextTopic(path.Outline, path.FindNext()!, DescribeMistakes(path));
        return failed.Concat(mistaken).Concat(ListPlanned(paths, summary)).DistinctBy(next => next.Topic);
    }

    private static string DescribeMistakes(TopicPath path)
    {
        var count = Numbers.Pluralize(path.MistakeCount, "mistake");
        if (path.OpenSteps.Any())
        {
            return $"You have {count}, and steps to go.";
        }

        return path.CanExplain ? $"You can explain it, but you have {count}." : $"You have {count}.";
    }

    private string DescribeFailure(TopicPath path)
    {
        var take = path.Status!.LastTake!;
        if (take.Held == true)
        {
            return $"Your decision held, but you checked off {take.Said} of {take.Points} points.";
        }

        var isYesterday = take.Day.AddDays(1) == TimeText.ToStudyDay(time.GetUtcNow());
        var when = isYesterday ? "Yesterday" : $"On {TimeText.FormatShortDate(take.Day)}";
        return $"{when}, your first decision didn't hold.";
    }

    /// <summary>Today's lessons come first, then what's begun, and then the order in which the plan teaches.</summary>
    private IEnumerable<NextTopic> ListPlanned(IReadOnlyDictionary<string, TopicPath> paths, DaySummary summary)
    {
        var today = summary.Items.Where(item => summary.HasPlan && !item.IsReview)
            .SelectMany(item => item.Steps)
            .Where(step => !step.IsDone)
            .Select(step => step.Topic)
            .ToList();
        var begun = paths.Values.Where(path => path.Standing != TopicStanding.New || path.IsRead)
            .OrderByDescending(path => path.Standing == TopicStanding.Shaky)
            .Select(path => path.Outline.Slug)
            .ToList();
        var taught = syllabus.WithOwnQuestions([], round: summary.Round).Topics.Select(topic => topic.Slug);
        return from slug in today.Concat(begun).Concat(taught).Concat(paths.Keys)
                   .Except(summary.SetAside.Select(action => action.Subject), StringComparer.Ordinal)
               from step in paths.GetValueOrDefault(slug)?.OpenSteps.Take(1) ?? []
               select new NextTopic(paths[slug].Outline, TopicPath.ToMove(step), GetReason(slug));

        string GetReason(string slug)
        {
            if (today.Contains(slug))
            {
                return "It's on today's plan.";
            }

            return begun.Contains(slug) ? "You've started it." : "You haven't started it.";
        }
    }

    private async Task<IReadOnlyDictionary<string, TopicPath>> LoadPaths()
    {
        var statuses = (await day.Summary).Topics;
        var saved = await progress.SavedItems;
        var skills = await progress.Skills;
        var missed = (await mistakes.All).ToLookup(question => question.Topic, StringComparer.Ordinal);
        var now = time.GetUtcNow();
        return catalog.All.ToDictionary(
            topic => topic.Slug,
            topic => new TopicPath(
                topic, statuses.GetValueOrDefault(topic.Slug), saved, skills, [.. missed[topic.Slug]], now),
            StringComparer.Ordinal);
    }
}

/// <summary>A topic to work on next.</summary>
/// <param name="Why">The reason, as a sentence.</param>
internal sealed record NextTopic(TopicOutline Topic, TopicMove Move, string Why);
