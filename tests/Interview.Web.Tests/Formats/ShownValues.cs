using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Interview.Simulation.Tests;

namespace Interview.Web.Tests.Formats;

/// <summary>
/// Compares what each user sees after an upgrade with a record, such as <c>3.txt</c>. A record has each user's grades,
/// with the page that showed them, and the stored phrases that the user could read.
/// </summary>
internal static partial class ShownValues
{
    /// <summary>The title of one of the bank's subjects, which Progress shows. A stored quiz has the same.</summary>
    private const string SubjectOnProgress = "Concurrency and locks";

    /// <summary>A day's drills and questions are now one row. The records also have each sum, which stays.</summary>
    private static readonly string[] MergedRows =
    [
        "e8edbd sees 1 of 2 on /progress", "e8edbd sees 0 of 2 on /progress", "3686b8 sees 1 of 2 on /progress",
        "dc4f86 sees 1 of 2 on /progress", "f73b69 sees 1 of 2 on /progress", "f73b69 sees 0 of 2 on /progress",
    ];

    /// <summary>Progress no longer counts each subject's solid topics, or the points that a take checked off.</summary>
    private static readonly string[] RemovedMeasures =
    [
        .. from user in "9ae0ad 8d8295 042d5e 1a0038".Split(' ') select $"{user} sees 0 of 1 on /progress",
        .. from user in "e3caa6 bd7e45 b4db9d 5d5423 318bd0 e340c0 44f42b 112976 5b1dbf".Split(' ')
           from topics in "9 4".Split(' ')
           select $"{user} sees 0 of {topics} on /progress",
        "0291f4 sees 0 of 2 on /progress", "0291f4 sees 0 of 4 on /progress",
    ];

    public static async Task Check(ReleasedDatabase released, UpgradedApp app)
    {
        var file = Path.Combine(GetFolder(), $"{released.Format}.txt");
        var phrases = released.ListPhrases();
        var mocks = released.ListIds("mock_sessions");

        // What anyone can see comes from the bank, which is free to change.
        var everyones = ListValues(await UserPages.Read(app.CreateClient(), mocks), phrases).ToList();
        var shown = new List<string>();
        foreach (var user in released.ListIds("users"))
        {
            var pages = await UserPages.Read(await app.CreateBrowser(user), mocks);
            var values = ListValues(pages, phrases).Except(everyones, StringComparer.Ordinal);
            shown.AddRange(values.Select(value => $"{Shorten($"{user}")} {value}"));
        }

        // A record is written once, by its release.
        if (Rewriting.IsAsked && !File.Exists(file))
        {
            await File.WriteAllLinesAsync(file, shown, TestContext.Current.CancellationToken);
        }

        var recorded = await File.ReadAllLinesAsync(file, TestContext.Current.CancellationToken);
        var lost = recorded.ExceptBy(shown.Select(RemovePlace), RemovePlace, StringComparer.Ordinal)
            .Except([.. MergedRows, .. RemovedMeasures], StringComparer.Ordinal)
            .Select(line => $"lost: {line}");
        var leaked = shown.Except(recorded, StringComparer.Ordinal)
            .Where(line => line.Split(' ')[1] == "reads")
            .Where(line => !line.EndsWith($" reads {SubjectOnProgress}", StringComparison.Ordinal))
            .Select(line => $"leaked: {line}");
        Assert.NotEmpty(recorded);
        Assert.True(!lost.Any() && !leaked.Any(), string.Join('\n', lost.Concat(leaked)));
    }

    private static IEnumerable<string> ListValues(Dictionary<string, string> pages, List<string> phrases) => phrases
        .Where(phrase => pages.Values.Any(text => text.Contains(phrase, StringComparison.Ordinal)))
        .Select(phrase => $"reads {phrase}")
        .Concat(ListGrades(pages));

    /// <summary>Pages with a query only filter or repeat what another page shows.</summary>
    private static IEnumerable<string> ListGrades(Dictionary<string, string> pages) =>
        from page in pages.OrderBy(page => page.Key, StringComparer.Ordinal)
        where !page.Key.Contains('?', StringComparison.Ordinal)
        from grade in Grade().Matches(page.Value).Select(match => match.Value).Distinct(StringComparer.Ordinal)
        select $"sees {grade} on {Shorten(page.Key)}";

    /// <summary>A review's "1 of 9" is no grade. It's a place among the mistakes that are still left.</summary>
    private static string RemovePlace(string line) => PlaceInReview().Replace(line, "a question");

    private static string Shorten(string text) => Id().Replace(text, "${end}");

    private static string GetFolder([CallerFilePath] string thisFile = "") => Path.GetDirectoryName(thisFile)!;

    [GeneratedRegex(@"(?<!\S)[\d.]+( of [\d.]*\d|%(?!\w))", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Grade();

    [GeneratedRegex(@"\d+ of \d+(?= on /quiz/\S+/review)", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex PlaceInReview();

    [GeneratedRegex("[0-9a-f-]{26,30}(?<end>[0-9a-f]{6})", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Id();
}
