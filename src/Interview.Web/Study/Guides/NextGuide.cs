using System.Collections.Immutable;
using Interview.Practice.Coaching;
using Interview.Web.Library.Topics;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Guides;

/// <summary>The guide to read next.</summary>
/// <param name="Section">The guide.</param>
/// <param name="Why">The reason for the suggestion.</param>
internal sealed record NextGuide(ChapterSection Section, string Why)
{
    /// <summary>Picks what the plan would: a guide on today's plan, an unread weak topic, or the next one.</summary>
    /// <param name="syllabus">The topics, in the order in which the reader's round teaches them.</param>
    /// <returns>Null once there's nothing left to read.</returns>
    public static NextGuide? Find(
        ImmutableArray<Chapter> chapters, GuideProgress reader, DaySummary day, Syllabus syllabus)
    {
        var sections = chapters.SelectMany(chapter => chapter.Written)
            .SelectMany(section => section.SelfAndCovered)
            .ToList();
        var planned = day.Items.SelectMany(item => item.Steps)
            .FirstOrDefault(step => step is { Guide: not null, IsDone: false });
        if (sections.Find(section => section.Topic.Slug == planned?.Guide) is { } listed)
        {
            return new NextGuide(listed, "On today's plan");
        }

        var weak = day.WeakTopics.FirstOrDefault(topic => day.Topics[topic].MissedQuestion is not null);
        if (sections.Find(section => section.Topic.Slug == weak) is { } missed && !reader.HasRead(missed))
        {
            return new NextGuide(missed, "One of your shakiest topics");
        }

        var sectionsByTopic = sections.ToLookup(section => section.Topic.Slug, StringComparer.Ordinal);
        var setAside = day.SetAside.Select(action => action.Subject);
        var topicsInOrder = syllabus.Topics.Select(topic => topic.Slug)
            .Union(sections.Select(section => section.Topic.Slug), StringComparer.Ordinal)
            .Except(setAside, StringComparer.Ordinal);
        var next = topicsInOrder.SelectMany(slug => sectionsByTopic[slug])
            .FirstOrDefault(section => !reader.HasRead(section));
        if (next is null)
        {
            return null;
        }

        return new NextGuide(next, sections.Exists(reader.HasRead) ? "Next topic" : "Start here");
    }
}
