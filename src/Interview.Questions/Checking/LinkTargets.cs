using System.Collections.Frozen;
using Interview.Questions.Reading;
using Interview.Questions.Rendering;

namespace Interview.Questions.Checking;

/// <summary>The valid targets of links in the bank's content.</summary>
/// <param name="Questions">The ids of all question files.</param>
/// <param name="Quizzes">The slugs of all quiz files.</param>
/// <param name="Docs">The slugs of all documents, alone and with each anchor.</param>
/// <param name="Plans">The slugs of all study plans.</param>
/// <param name="Mocks">The slugs of all mock interviews, each with a page as a worked design.</param>
/// <param name="Lookups">The slugs of all lookups.</param>
/// <param name="Topics">The slugs of all topics; each has a page among the guides.</param>
/// <param name="Content">The content folders.</param>
/// <param name="WebRoot">The static files folder, or null if it's unavailable.</param>
internal sealed record LinkTargets(
    FrozenSet<string> Questions,
    FrozenSet<string> Quizzes,
    FrozenSet<string> Docs,
    FrozenSet<string> Plans,
    FrozenSet<string> Mocks,
    FrozenSet<string> Lookups,
    FrozenSet<string> Topics,
    ContentFolders Content,
    string? WebRoot)
{
    /// <summary>The fixed routes, which don't depend on content files.</summary>
    private static readonly FrozenSet<string> Pages = FrozenSet.Create(
        StringComparer.Ordinal,
        "/", "/questions", "/questions/import", "/questions/export", "/scenarios", "/docs", "/guides",
        "/designs", "/mock", "/quiz/exam", "/plans", "/plans/interview", "/glossary", "/sources",
        "/practice", "/progress", "/settings", "/bookmarks", "/search", "/try", "/try/history", "/try/log",
        "/try/programs", "/teams", "/api", "/api/v1/openapi.json", "/api/v1/openapi-3.0.json", "/lookup",
        "/interview-day", "/code", "/try/code", "/sandbox", "/embed", "/partners", "/partners/now");

    /// <summary>Reports a broken link or an image without alt text.</summary>
    public void Check(LinkUse link, FaultList faults)
    {
        if (link.LacksAltText)
        {
            faults.Add(
                link.Line,
                $"The picture \"{link.Address}\" has no text alternative.",
                "Write what it shows between the square brackets.");
        }

        switch (Address.Classify(link.Address))
        {
            case AddressKind.Site when StripPrefix(link.Address, "/guides/") is { } guide:
                CheckGuide(link, guide, faults);
                break;
            case AddressKind.Site when link.Address.Contains($"#{Anchors.ManualPrefix}", StringComparison.Ordinal):
                CheckPath(link, faults);
                break;
            case AddressKind.Relative or AddressKind.Site when link.Address.Contains('#', StringComparison.Ordinal):
                faults.Add(
                    link.Line,
                    $"The link \"{link.Address}\" names a part of a page, which content can't link to.",
                    "Link to the whole page, such as /docs/practice, or name the heading in words.");
                break;
            case AddressKind.Relative:
                faults.Add(
                    link.Line,
                    $"The link \"{link.Address}\" depends on the page that it appears on.",
                    "Write the whole path, such as /questions/replication/quorum-overlap.");
                break;
            case AddressKind.Site:
                CheckPath(link, faults);
                break;
            default:
                break;
        }
    }

    private void CheckGuide(LinkUse link, string guide, FaultList faults)
    {
        // A link can name a topic as subject/topic or as subject#topic.
        var isTopic = Topics.Contains(guide.Replace('#', '/'));
        if (!isTopic && !IsSubject(guide))
        {
            faults.Add(
                link.Line,
                $"The link \"{link.Address}\" is broken.",
                "Write /guides/subject, or /guides/subject/topic with a topic of topics.yaml.");
        }
    }

    private bool IsSubject(string slug) => Topics.Any(topic => topic.StartsWith($"{slug}/", StringComparison.Ordinal));

    private void CheckPath(LinkUse link, FaultList faults)
    {
        var path = link.Address;
        if (StripPrefix(path, ScenarioLink.Folder) is { } scenario)
        {
            foreach (var problem in ScenarioLink.FindProblems(ScenarioLink.WithoutSlots(scenario)))
            {
                faults.Add(link.Line, $"The link \"{path}\" does not work: {problem}", "Correct the URL.");
            }
        }
        else if (!Exists(path))
        {
            faults.Add(link.Line, $"The link \"{path}\" is broken.", "Correct the URL, or remove it.");
        }
    }

    private bool Exists(string address)
    {
        var path = address.Split('?')[0];
        return Pages.Contains(path) || ContentExists(path);
    }

    private bool ContentExists(string path)
    {
        if (StripPrefix(path, "/questions/") is { } question)
        {
            return Questions.Contains(question);
        }

        if (StripPrefix(path, "/code/") is { } exercise)
        {
            return Questions.Any(id => id.EndsWith($"/{exercise}", StringComparison.Ordinal));
        }

        if (StripPrefix(path, "/quiz/") is { } quiz)
        {
            return Quizzes.Contains(quiz);
        }

        if (StripPrefix(path, "/docs/") is { } document)
        {
            return Docs.Contains(document);
        }

        if (StripPrefix(path, "/plans/") is { } plan)
        {
            return Plans.Contains(plan);
        }

        if (StripPrefix(path, "/designs/") is { } mock)
        {
            return Mocks.Contains(mock);
        }

        if (StripPrefix(path, "/lookup/") is { } lookup)
        {
            return Lookups.Contains(lookup);
        }

        return ImageExists(path);
    }

    private bool ImageExists(string path)
    {
        if (PictureFile.IsBesideQuestions(path))
        {
            return PictureFile.GetPath(content: "", path) is { } file && Content.Has(file);
        }

        return Address.IsOwnImage(path) && (WebRoot is null || File.Exists(Path.Combine(WebRoot, path[1..])));
    }

    private static string? StripPrefix(string path, string folder) =>
        path.Length > folder.Length && path.StartsWith(folder, StringComparison.Ordinal) ? path[folder.Length..] : null;
}
