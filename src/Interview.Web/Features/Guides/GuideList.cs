using System.Collections.Immutable;
using Interview.Data.Bookmarks;
using Interview.Web.Features.Bookmarks;
using Interview.Web.Features.Search;

namespace Interview.Web.Features.Guides;

/// <summary>The guides that a reader looks for, chapter by chapter.</summary>
/// <param name="View">What narrows the list down.</param>
/// <param name="Chapters">The chapters, each with the sections that fit.</param>
internal sealed record GuideList(KeptView View, ImmutableArray<Chapter> Chapters)
{
    /// <summary>How many guides are listed.</summary>
    public int Count => Chapters.Sum(chapter => chapter.Written.Count());

    /// <summary>What is listed, such as <c>12 guides you haven't read</c>.</summary>
    public string Heading => KeptWords.Count(Count, View, Shelf.Guides);

    /// <summary>Finds what a reader looks for.</summary>
    /// <param name="all">All chapters.</param>
    /// <param name="view">What narrows them down.</param>
    /// <param name="kept">What the reader keeps, by item.</param>
    public static GuideList Of(ImmutableArray<Chapter> all, KeptView view, IReadOnlyDictionary<string, KeptItem> kept)
    {
        return view == KeptView.All
            ? new GuideList(view, all)
            : new GuideList(view, [.. all.Select(Fitting).Where(chapter => !chapter.Sections.IsEmpty)]);

        Chapter Fitting(Chapter chapter) => chapter with
        {
            Sections =
            [
                .. chapter.Written.Where(section => KeptList.IsIn(view, kept.GetValueOrDefault(section.Item))),
            ],
        };
    }
}
