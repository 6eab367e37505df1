using AngleSharp.Dom;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Study.Progress;

/// <summary>Counts the lists on Progress, as a learner would to check its numbers.</summary>
internal static class ProgressFigures
{
    /// <summary>Reads the standing of each topic that the headline counts, by slug.</summary>
    public static Dictionary<string, string> ReadStandings(this IParentNode progress) =>
        progress.QuerySelectorAll("#topics li").ToDictionary(GetSlug, GetStanding, StringComparer.Ordinal);

    /// <summary>Compares the headline, the heading of each standing, and each subject's score with its list.</summary>
    public static void AssertAgreesWithItself(this IParentNode progress)
    {
        var standings = progress.ReadStandings();
        if (standings.Count == 0)
        {
            Assert.Null(progress.QuerySelector(".standings, #subjects"));
            return;
        }

        Assert.StartsWith($"Your {standings.Count} topic", progress.Read("#headline"), StringComparison.Ordinal);
        Assert.Equal($"{Count("Solid")} solid, {Count("Started")} started", progress.Read(".standings"));
        Assert.All(progress.QuerySelectorAll("#topics section"), section => Assert.Equal(
            $"{section.QuerySelectorAll("li").Length} {GetStanding(section)}", section.Read("h2"), ignoreCase: true));
        foreach (var subject in progress.QuerySelectorAll("#subjects details"))
        {
            var marks = subject.QuerySelectorAll(".marks i");
            var correct = marks.Count(mark => !mark.HasAttribute("data-missed"));
            Assert.Equal($"{correct} of {marks.Length} correct", subject.Read("summary .figure"));
        }

        foreach (var topic in progress.QuerySelectorAll("#subjects li"))
        {
            var word = topic.Read(".standing");
            Assert.Equal(word, standings.GetValueOrDefault(GetSlug(topic), word));
            Assert.Equal(word == "Shaky", topic.QuerySelector(".marks i:last-child")!.HasAttribute("data-missed"));
        }

        int Count(string standing) => standings.Values.Count(other => other == standing);
    }

    private static string GetSlug(IElement row) => row.QuerySelector("a")!.GetAttribute("href")!["/guides/".Length..];

    private static string GetStanding(IElement element) => element.Closest("section")!.GetAttribute("data-standing")!;
}
