using System.Collections.Immutable;
using Interview.Data.Bookmarks;
using Interview.Questions;
using Interview.Web.Library.Search;

namespace Interview.Web.Library.Questions;

/// <summary>A question as a row of the list.</summary>
/// <param name="Topic">The title of its topic.</param>
/// <param name="Kind">The label of the question's kind.</param>
/// <param name="Statuses">The learner's statuses for the question.</param>
/// <param name="Saved">The learner's bookmark and note state, if any.</param>
/// <param name="GetExcerpt">Builds the excerpt with the search terms; empty if there are none.</param>
public sealed record QuestionRow(
    Question Question,
    string Topic,
    string Kind,
    ImmutableArray<QuestionStatus> Statuses,
    SavedItem? Saved,
    Func<ImmutableArray<ExcerptSegment>> GetExcerpt);
