using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Data.Accounts;
using Interview.Data.Partners;
using Interview.Data.Preferences;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Interview.Practice;
using Interview.Practice.Partners;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures pairing with 1,000 users waiting at once, which never happens in practice.</summary>
internal static class PairingSpeed
{
    private const int People = 1000;
    private const int Rounds = 7;

    private static readonly string[] Zones =
        [
            "America/Los_Angeles", "America/New_York", "Europe/London", "Europe/Berlin", "Asia/Kolkata",
            "Australia/Sydney",
        ];

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var now = DateTimeOffset.UtcNow;
        yield return Rules("from Los Angeles to Sydney", number => Zones[number % Zones.Length], now);
        yield return Rules("of one office", _ => Zones[0], now);

        await using var services = await AppServices.Create(
            apps.NewDatabase(), QuestionBank.Load(PublishedApps.Content), cancel);
        var (profiles, matchmaker) =
            (services.GetRequiredService<PartnerProfiles>(), services.GetRequiredService<Matchmaker>());
        foreach (var number in Enumerable.Range(0, People))
        {
            var user =
                (await services.GetRequiredService<UserActions>().Add(
                    $"{number}@example.org", by: null, cancel)).Succeeded();
            await profiles.Save(user, new("Name", (InterviewLevel)LevelOf(number)) { IsAdult = true }, cancel);
            await profiles.SetAvailability(user, HoursOf(number, now), Zones[number % Zones.Length], cancel);
            await matchmaker.StartSearch(user, cancel: cancel);
        }

        var start = Stopwatch.GetTimestamp();
        await matchmaker.Match(cancel);
        yield return new Figure(
            "the same with reading them from SQLite and writing the matches, once",
            $"{Stopwatch.GetElapsedTime(start).TotalMilliseconds:0} ms");
    }

    private static Figure Rules(string where, Func<int, string> zoneOf, DateTimeOffset now)
    {
        var seekers = Enumerable.Range(0, People).Select(number => new Seeker(
            Guid.NewGuid(),
            LevelOf(number),
            FreeTime.Of(HoursOf(number, now), TimeZones.Find(zoneOf(number))!),
            now.AddSeconds(-number))).ToList();
        var (times, pairs) = (new List<double>(), 0);
        while (times.Count < Rounds)
        {
            var start = Stopwatch.GetTimestamp();
            pairs = Pairing.Pair(seekers, now).Count;
            times.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
        }

        return new Figure(
            $"pairing {People:N0} people {where}",
            $"{pairs} pairs, p50 {times.Quantile(0.5):0} ms, slowest {times.Max():0} ms");
    }

    private static int LevelOf(int number) => SeededRandom.Below(3, (ulong)number, 0);

    /// <summary>Three hours on about half of the next seven evenings.</summary>
    private static IEnumerable<DateTime> HoursOf(int number, DateTimeOffset now) =>
        from day in Enumerable.Range(1, 7)
        where SeededRandom.Below(2, (ulong)number, (ulong)day) == 0
        from hour in Enumerable.Range(17 + (number % 3), 3)
        select now.Date.AddDays(day).AddHours(hour);
}
