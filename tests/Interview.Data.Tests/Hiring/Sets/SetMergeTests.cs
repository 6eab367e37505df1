using System.Globalization;
using Interview.Data.Hiring.Sets;

namespace Interview.Data.Tests.Hiring.Sets;

/// <summary>A set is written as its sections: title, minutes, and a letter for each question.</summary>
public sealed class SetMergeTests
{
    [Theory]
    [InlineData("Core 30 ab", "Core 45 ab", "Basics 30 ab", "Basics 45 ab")]
    [InlineData("Core 30 ab", "Core 30 abc", "Core 30 abd", "Core 30 abdc")]
    [InlineData("Core 30 ab", "Core 30 b", "Core 30 abd", "Core 30 bd")]
    [InlineData("A 30 a, B 30 b", "A 45 a, B 30 b", "B 30 b, A 30 a", "B 30 b, A 45 a")]
    [InlineData("A 30 a, B 30 b", "A 30 a, B 45 b", "Second 30 b", "Second 45 b")]
    [InlineData("A 30 a", "A 30 a, B 30 b", "A 45 a, C 30 c", "A 45 a, C 30 c, B 30 b")]
    [InlineData("A 30 a, B 30 b", "B 30 b", "A 30 a, B 45 b", "B 45 b")]
    [InlineData("Core 30 ab", "Core 45 ab", "Core 45 ab", "Core 45 ab")]
    public void Changes_to_different_things_both_stay(string basis, string mine, string theirs, string merged)
    {
        var merge = SetMerge.Compute(Read(basis), Read(mine), Read(theirs));

        Assert.False(merge.HasConflict);
        Assert.True(SetMerge.AreEqual(Read(merged), merge.Draft));
    }

    [Theory]
    [InlineData("Core 30 ab", "Core 45 ab", "Core 60 ab")]
    [InlineData("Core 30 abc", "Core 30 bac", "Core 30 acb")]
    [InlineData("A 30 a, B 30 b", "A 45 a, B 30 b", "B 30 b")]
    [InlineData("A 30 a, B 30 b", "B 30 b", "A 45 a, B 30 b")]
    public void Changes_to_the_same_thing_are_a_conflict(string basis, string mine, string theirs) =>
        Assert.True(SetMerge.Compute(Read(basis), Read(mine), Read(theirs)).HasConflict);

    [Fact]
    public void Overriding_a_rows_points_keeps_a_colleagues_other_edits()
    {
        var (a, b, c) = (new FixedPart("a"), new FixedPart("b"), new FixedPart("c"));

        var merge = SetMerge.Compute(
            basis: Rows(a, b),
            mine: Rows(a with { Points = 3 }, b),
            theirs: Rows(a with { Points = 7, Minutes = 5 }, b with { Points = 2 }, c));

        Assert.True(merge.HasConflict);
        Assert.Equal<SetPart>(
            [a with { Points = 3, Minutes = 5 }, b with { Points = 2 }, c], merge.Draft.Definition.Sections[0].Parts);
    }

    [Fact]
    public void Undoing_a_removal_puts_the_row_back_in_its_place_after_other_edits()
    {
        var (a, b, c) = (new FixedPart("a"), new FixedPart("b"), new FixedPart("c"));

        var merge = SetMerge.Compute(basis: Rows(a, c), mine: Rows(a, b, c), theirs: Rows(a with { Points = 2 }, c));

        Assert.Equal<SetPart>([a with { Points = 2 }, b, c], merge.Draft.Definition.Sections[0].Parts);
    }

    private static SetDraft Rows(params SetPart[] parts) =>
        new("Senior", new SetDefinition([new SetSection("Core", 1, 30, IsShuffled: false, [.. parts])], []));

    private static SetDraft Read(string text) => new(
        "Senior",
        new SetDefinition(
            [
                .. text.Split(", ").Select(section => section.Split(' ')).Select(words => new SetSection(
                    words[0],
                    Points: 1,
                    int.Parse(words[1], CultureInfo.InvariantCulture),
                    IsShuffled: false,
                    [.. words[2].Select(letter => new FixedPart($"{letter}"))])),
            ],
            []));
}
