using System.Collections.Immutable;
using Interview.Playback.Formatting;
using Interview.Web.Library.Topics;

namespace Interview.Web.Study.Guides;

/// <summary>The guide to read next.</summary>
/// <param name="Section">The guide.</param>
/// <param name="Why">The reason for the suggestion.</param>
internal sealed record NextGuide(ChapterSection Section, string Why)
{
    /// <summary>Picks a planned, missed, or started guide, or else the first. Returns null once all are read.</summary>
    /// <param name="chapters">The chapters to choose from.</param>
    /// <param name="reader">The reader's progress.</param>
    /// <param name="planned">The URLs remaining in the reader's plan, in order.</param>
    public static NextGuide? Find(ImmutableArray<Chapter> chapters, GuideProgress reader, IEnumerable<string?> planned)
    {
        var left = chapters.SelectMany(chapter => chapter.Written)
            .Where(chapterSection => !reader.HasRead(chapterSection))
            .ToList();
        var plannedSections = planned.Select(address => left.Find(section => section.Address == address));
        if (plannedSections.OfType<ChapterSection>().FirstOrDefault() is { } next)
        {
            return new NextGuide(next, "Next in your plan");
        }

        if (left.Where(chapterSection => reader.CountMissed(chapterSection) > 0).MaxBy(reader.CountMissed)
            is { } missed)
        {
            return new NextGuide(
                missed, $"You missed {Numbers.Pluralize(reader.CountMissed(missed), "question")} on this");
        }

        if (chapters.FirstOrDefault(item => item.Written.Any(reader.HasRead) && !item.Written.All(reader.HasRead))
            is { } begun)
        {
            return new NextGuide(
                begun.Written.First(chapterSection => !reader.HasRead(chapterSection)),
                $"{begun.Module.Title}: {begun.Written.Count(reader.HasRead)} of {begun.Written.Count()} read");
        }

        var hasBegun = chapters.Any(chapter => chapter.Written.Any(reader.HasRead));
        return left is [var first, ..] ? new NextGuide(first, hasBegun ? "Next topic" : "Start here") : null;
    }
}
