using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Questions.Tests;
using Interview.Web.Hiring;
using Interview.Web.Hiring.Sets;

namespace Interview.Web.UnitTests.Hiring;

public sealed class TeamWordTests
{
    private static readonly DrawnPart One = new(1, "replication", 1, 1);
    private static readonly DrawnPart Two = new(2, "replication/quorum", 2, 2);
    private static readonly SetSection Core = new("Core", 1, 30, IsShuffled: false, [One, Two]);

    [Fact]
    public void Minutes_shuffling_and_a_new_title_are_changes() => Assert.Equal(
        ["Basics: renamed from Core, now shuffled.", "The time limit is 15 minutes longer."],
        Changes(Core with { Title = "Basics", Minutes = 45, IsShuffled = true }));

    [Fact]
    public void Another_order_is_a_change() =>
        Assert.Equal(["Core: the questions were reordered."], Changes(Core with { Parts = [Two, One] }));

    [Fact]
    public void The_same_draw_once_more_is_a_change() => Assert.Equal(
        ["Added to Core: 1 of replication, junior."], Changes(Core with { Parts = [One, Two, One] }));

    [Fact]
    public void Keeping_questions_apart_is_a_change() =>
        Assert.StartsWith("Never asked together: ", Changes(Core, ["a/b", "a/c"]).Single(), StringComparison.Ordinal);

    [Fact]
    public void The_same_set_has_no_changes() => Assert.Empty(Changes(Core with { Parts = [One, Two] }));

    [Theory, InlineData(-1, "Opens "), InlineData(0, "Open until "), InlineData(7, "Closed since ")]
    public void An_assessment_says_whether_it_is_open(int day, string words)
    {
        var opens = DateTimeOffset.UnixEpoch.AddYears(56);
        var terms = new AssessmentTerms
        {
            Title = "Senior engineer",
            OpensAt = opens,
            ClosesAt = opens.AddDays(7),
            KeepUntil = opens.AddDays(90),
            Minutes = 30,
        };

        Assert.StartsWith(
            words, AssessmentAvailabilityText.Describe(terms, opens.AddDays(day)), StringComparison.Ordinal);
    }

    private static List<string> Changes(SetSection after, params ImmutableArray<string>[] apart)
    {
        using var content = new ContentFolder();
        var words = new SetPartLabels(content.Load(), []);
        return SetChangeText.DescribeAll(
            SetChange.Between(new SetSnapshot(new([Core], []), []), new SetSnapshot(new([after], [.. apart]), [])),
            words);
    }
}
