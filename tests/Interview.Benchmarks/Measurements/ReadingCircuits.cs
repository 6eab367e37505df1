using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;

namespace Interview.Benchmarks.Measurements;

/// <summary>Checks whether read-only pages open a circuit.</summary>
internal static class ReadingCircuits
{
    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var app = await apps.Interview(cancel);
        using var reader = new Visitor(app.Address);
        var live = new List<string>();
        foreach (var page in ReadingPage.All)
        {
            if ((await reader.Load(page.Path, cancel)).IsLive)
            {
                live.Add(page.Name);
            }
        }

        yield return new Figure(
            $"circuits opened by {ReadingPage.All.Length} reading pages",
            $"{live.Count} {string.Join(", ", live)}".Trim())
        {
            Template = "0",
        };
    }
}
