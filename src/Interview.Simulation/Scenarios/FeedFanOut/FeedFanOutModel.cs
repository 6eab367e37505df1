using System.Collections.Immutable;
using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.FeedFanOut;

/// <summary>The work of the feed store in the scenario <c>feed-fan-out</c>.</summary>
public sealed class FeedFanOutModel
{
    internal const string PushEverything = "push everything";

    private const int TierCount = 6;
    private const int FirstTierFollowers = 100;
    private const int FirstTierAccounts = 86_400_000;
    private const int AccountsDivisorPerTier = 20;
    private const int FollowersFactorPerTier = 10;
    private const decimal FirstTierPostsPerDay = 0.5m;
    private const int SecondsPerDay = 86_400;

    private readonly int _visits;

    public FeedFanOutModel(Settings settings)
    {
        _visits = settings.Whole(FeedFanOutScenario.Visits);
        Capacity = settings.Whole(FeedFanOutScenario.Capacity);
        var pullThreshold = settings.Text(FeedFanOutScenario.Delivery) switch
        {
            FeedFanOutScenario.Push => int.MaxValue,
            FeedFanOutScenario.Pull => 0,
            _ => settings.Whole(FeedFanOutScenario.Threshold),
        };
        Sizes = [.. SizesWith(settings.Number(FeedFanOutScenario.Growth), pullThreshold)];
    }

    /// <summary>The account tiers, fewest followers first.</summary>
    public ImmutableArray<AccountSize> Sizes { get; }

    /// <summary>The feed store's capacity, in operations per second.</summary>
    public int Capacity { get; }

    public decimal Inserts => PerSecond(Sizes.Where(size => !size.IsPulled).Sum(size => WorkPerDay(size)));

    public decimal Lookups => PerSecond(Sizes.Where(size => size.IsPulled).Sum(size => WorkPerDay(size)));

    public decimal Operations => PerSecond(Sizes.Sum(size => WorkPerDay(size)));

    public bool Holds => Operations <= Capacity;

    public string Reason =>
        $"Together, that's {ProseNumber.Of(Operations, 1)} operations a second, and the feed store can handle "
        + $"{ProseNumber.Of(Capacity)}.";

    /// <summary>Returns the inserts or lookups per second caused by accounts of a given size.</summary>
    public decimal GetOperations(AccountSize size) => PerSecond(WorkPerDay(size));

    internal void AddFacts(RunBuilder run)
    {
        run.Fact(FeedFanOutScenario.Inserts, ToFactValue(Inserts), Steps(isPulled: false));
        run.Fact(FeedFanOutScenario.Lookups, ToFactValue(Lookups), Steps(isPulled: true));
        run.Fact(
            FeedFanOutScenario.Operations,
            ToFactValue(Operations),
            new FormulaStep(
                "Inserts and lookups together.",
                $"{ProseNumber.Of(Inserts, 1)} + {ProseNumber.Of(Lookups, 1)} = {ProseNumber.Of(Operations, 1)}"));
        var largest = Sizes.LastOrDefault(size => !size.IsPulled)?.Followers ?? 0;
        run.Fact(
            FeedFanOutScenario.LargestPost,
            Number.ToFactValue(largest),
            new FormulaStep("One insert for each follower of the largest account that's pushed.", $"{largest}"));
        var cheapest = Sizes.FirstOrDefault(size => size.Posts > _visits);
        run.Fact(
            FeedFanOutScenario.CheapestThreshold,
            cheapest is null ? new WordValue(PushEverything) : Number.ToFactValue(cheapest.Followers),
            new FormulaStep(
                "It's cheaper to look up accounts that post more often than their followers open their feeds.",
                $"{string.Join(", ", Sizes.Select(size => ProseNumber.Of(size.Posts, 2)))} posts a day, and "
                + ProseNumber.Count(_visits, "visit")));
        run.Verdict(FeedFanOutScenario.StoreKeepsUp, Holds, Reason);
    }

    private static IEnumerable<AccountSize> SizesWith(decimal growth, int pullThreshold)
    {
        var accounts = FirstTierAccounts;
        var followers = FirstTierFollowers;
        var posts = FirstTierPostsPerDay;
        for (var size = 0; size < TierCount; size++)
        {
            yield return new AccountSize(accounts, followers, posts, followers >= pullThreshold);
            accounts /= AccountsDivisorPerTier;
            followers *= FollowersFactorPerTier;
            posts *= growth;
        }
    }

    private static decimal PerSecond(decimal perDay) => perDay / SecondsPerDay;

    private static FactValue ToFactValue(decimal number) => Number.ToFactValue((double)number, 1);

    private decimal WorkPerDay(AccountSize size) => size.Follows * (size.IsPulled ? _visits : size.Posts);

    private ImmutableArray<FormulaStep> Steps(bool isPulled)
    {
        var delivery = isPulled ? "looked up" : "pushed";
        ImmutableArray<FormulaStep> steps =
        [
            .. Sizes.Where(size => size.IsPulled == isPulled).Select(size => new FormulaStep(
                $"Accounts with {ProseNumber.Of(size.Followers)} followers are {delivery}.",
                $"{ProseNumber.Of(size.Accounts)} x {ProseNumber.Of(size.Followers)} x "
                + $"{ProseNumber.Of(isPulled ? _visits : size.Posts, 2)} / {ProseNumber.Of(SecondsPerDay)} = "
                + ProseNumber.Of(GetOperations(size), 1))),
        ];
        return steps.IsEmpty ? [new($"No accounts are {delivery}.", "0")] : steps;
    }
}
