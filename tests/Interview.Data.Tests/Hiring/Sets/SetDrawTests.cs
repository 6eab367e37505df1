using System.Collections.Immutable;
using Interview.Data.Crash;
using Interview.Data.Hiring.Sets;

namespace Interview.Data.Tests.Hiring.Sets;

public sealed class SetDrawTests
{
    private static readonly SetSection Core = new("Core", Points: 2, Minutes: 20, IsShuffled: false, []);

    [Theory]
    [InlineData(1, 1, true)]
    [InlineData(2, 1, true)]
    [InlineData(1, 2, true)]
    [InlineData(2, 1, false)]
    [InlineData(1, 3, false)]
    public void The_public_count_is_the_most_that_any_candidate_gets(int count, int draws, bool takesPublic)
    {
        var draw = new DrawnPart(count, "tests", 1, 5) { TakesPublic = takesPublic };
        var builder = Build(new([Core with { Parts = [.. Enumerable.Repeat(draw, draws)] }], []));

        var max = Enumerable.Range(0, 50)
            .Max(seed => SetSampler.Pick(builder.Set, (ulong)seed)[0].Count(item => item.IsPublic));

        Assert.Equal(max, builder.Check(null).PublicQuestions);
    }

    [Fact]
    public void The_same_seed_draws_the_same_and_another_seed_something_else()
    {
        var set = Build(new([Core with { Parts = [new DrawnPart(3, "replication", 3, 4)] }], [])).Set;

        Assert.Equal(Draw(set, 1), Draw(set, 1));
        Assert.Contains(Enumerable.Range(2, 20), seed => !Draw(set, 1).SequenceEqual(Draw(set, (ulong)seed)));
        Assert.Equal(3, Draw(set, 1).Distinct().Count());
        Assert.All(Draw(set, 1), id => Assert.StartsWith("replication/", id, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(2, false, 2)]
    [InlineData(2, true, 4)]
    [InlineData(3, false, 4)]
    public void The_pool_of_a_draw_is_what_candidates_really_get(int count, bool takesPublic, int size)
    {
        var draw = new DrawnPart(count, "tests", 1, 5) { TakesPublic = takesPublic };
        var set = Build(new([Core with { Parts = [draw] }], [])).Set;

        var drawn = Enumerable.Range(0, 50).SelectMany(seed => Draw(set, (ulong)seed)).ToHashSet();

        Assert.Equal(size, drawn.Count);
        Assert.True(drawn.SetEquals(SetSampler.GetPool(set, draw).Select(item => item.Question)));
    }

    [Fact]
    public void A_balanced_draw_halves_the_luck_and_still_asks_every_question()
    {
        var set = Build(new([Core with { Parts = [new DrawnPart(3, "replication", 1, 5)] }], [])).Set;
        var seeds = Enumerable.Range(0, 200).Select(seed => (ulong)seed * 10).ToList();

        var random = seeds.ConvertAll(seed => SetSampler.Pick(set, seed)[0]);
        var balanced = seeds.ConvertAll(seed => SetSampler.PickBalanced(set, seed, Share)[0]);

        Assert.InRange(balanced.Average(Luck) / random.Average(Luck), 0, .5);
        Assert.Equal(8, balanced.SelectMany(items => items).Distinct().Count());

        // The questions give 10% to 80% of their point, so three give 1.35 points on average.
        static double Share(SnapshotItem item) => (item.Question[^1] - '0') / 10.0;
        static double Luck(ImmutableArray<SnapshotItem> items) => Math.Abs(items.Sum(Share) - 1.35);
    }

    [Fact]
    public void Two_alternatives_never_meet()
    {
        var set = Build(new(
            [Core with { Parts = [new DrawnPart(7, "replication", 1, 5)] }],
            [["replication/1", "replication/2"]])).Set;

        Assert.All(Enumerable.Range(0, 50), seed => Assert.Single(
            Draw(set, (ulong)seed), id => id is "replication/1" or "replication/2"));
    }

    [Fact]
    public void A_fixed_question_is_not_drawn_again_even_by_an_earlier_draw()
    {
        var set = Build(new(
            [
                Core with { Parts = [new DrawnPart(7, "replication", 1, 5)] },
                Core with { Parts = [new FixedPart("replication/3")] },
            ],
            [])).Set;

        Assert.All(Enumerable.Range(0, 20), seed => Assert.Equal(8, Draw(set, (ulong)seed).Distinct().Count()));
    }

    [Fact]
    public void Own_questions_are_drawn_before_those_whose_answer_is_public()
    {
        var builder = Build(new([Core with { Parts = [new DrawnPart(3, "tests", 1, 5)] }], []));

        Assert.Equal(["own/1", "own/2"], Draw(builder.Set, 5).Take(2).Order(StringComparer.Ordinal));
        Assert.Equal((3, 1), (builder.Check(null).Questions, builder.Check(null).PublicQuestions));
    }

    [Fact]
    public void A_draw_can_take_one_kind_of_question_only()
    {
        var (kind, other) = (SelfGraded.Ask("tests/1").Kind, "another-kind");

        var same = Build(new([Core with { Parts = [new DrawnPart(3, "replication", 1, 5, kind)] }], []));
        var none = Build(new([Core with { Parts = [new DrawnPart(3, "replication", 1, 5, other)] }], []));

        Assert.Equal(3, Draw(same.Set, 1).Count);
        Assert.Equal(
            "No question is left for this draw. Choose another topic, or more levels.",
            Assert.Single(none.Faults).Problem);
    }

    [Theory]
    [InlineData(8, 1, null)]
    [InlineData(9, 1, "Only 8 questions are left for this draw. Draw fewer, or choose more levels.")]
    [InlineData(0, 1, "Draw at least 1 question.")]
    [InlineData(5, 2, "Only 3 questions are left for this draw. Draw fewer, or choose more levels.")]
    public void A_draw_that_could_come_up_short_is_a_fault(int count, int draws, string? problem)
    {
        var parts = Enumerable.Repeat<SetPart>(new DrawnPart(count, "replication", 1, 5), draws);

        var faults = Build(new([Core with { Parts = [.. parts] }], [])).Faults;

        Assert.Equal(problem, faults.LastOrDefault()?.Problem);
    }

    private static List<string> Draw(SetSnapshot set, ulong seed) =>
        [.. SetSampler.Pick(set, seed).SelectMany(items => items).Select(item => item.Question)];

    /// <summary>A bank with eight questions on replication, two of a team's own, and two others.</summary>
    private static SnapshotBuilder Build(SetDefinition definition) => SnapshotBuilder.Build(
        definition,
        [
            .. Enumerable.Range(1, 8).Select(number =>
                SelfGraded.Ask($"replication/{number}") with { Topic = "replication/lag", Level = 3 }),
            .. new[] { "own/1", "own/2", "tests/1", "tests/2" }.Select(id => SelfGraded.Ask(id)),
        ]);
}
