using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Web.Library.Docs;

/// <summary>The documents for one kind of reader, in the order to read them.</summary>
/// <param name="Title">Who they're for.</param>
internal sealed record DocGroup(string Title, ImmutableArray<Document> Documents)
{
    private static readonly (string Title, string[] Slugs)[] Audiences =
    [
        ("Preparing for an interview", ["start", "practice", "mocks", "code", "scenarios", "races", "privacy"]),
        ("Hiring", ["teams", "interviewing", "deciding", "api"]),
        ("Running the site", ["operating", "settings", "commands", "users", "runbook", "changelog"]),
        ("Writing content", ["question-files", "question-runs", "content-files", "exchange"]),
        ("Reference",
        [
            "study-reference", "ranking-reference", "mocks-reference", "judge-reference", "scenarios-reference",
            "hiring-reference", "operations-reference", "questions-reference", "content-files-reference",
            "scenario-files-reference", "interviewer-files-reference", "exchange-reference",
        ]),
    ];

    /// <summary>Groups documents by audience. Custom documents come last.</summary>
    public static IEnumerable<DocGroup> GroupByAudience(ImmutableArray<Document> all)
    {
        var documentsBySlug = all.ToLookup(document => document.Slug, StringComparer.Ordinal);
        var known = new List<DocGroup>();
        foreach (var (title, slugs) in Audiences)
        {
            known.Add(new DocGroup(title, [.. slugs.SelectMany(slug => documentsBySlug[slug])]));
        }

        var others = new DocGroup("More", [.. all.Except(known.SelectMany(group => group.Documents))]);
        return known.Append(others).Where(group => !group.Documents.IsEmpty);
    }
}
