using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Tests.Kernel.Runs;

public sealed class RunLinkTests
{
    [Theory]
    [InlineData("quorum", 1, "n=3&w=2&r=2", 42, "", "1.quorum.1.42.n_3~~w_2~~r_2.")]
    [InlineData("lost-update", 2, "fix=row-lock", 1, "0 1 25 26 31", "1.lost-update.2.1.fix_row-lock.ABZaf")]
    [InlineData("a", 1, "", 0, "32 63 65535", "1.a.1.0..gB_B___B")]
    [InlineData("pbs", 1, "m=0.5", 0, "", "1.pbs.1.0.m_0~002E5.")]
    public void A_run_is_a_short_text(string id, int version, string settings, ulong seed, string choices, string link)
    {
        var run = new RunId(id, version, settings, seed, [.. choices.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(ushort.Parse)]);

        Assert.Equal(link, RunLink.Write(run));
        Assert.Equal(run, RunLink.Read(link));
    }

    [Fact]
    public void Whatever_a_run_is_its_link_reads_as_the_same_run_and_needs_no_escape_in_an_address() =>
        Prop.ForAll<NonNull<string>, NonNull<string>, ushort[]>((scenario, settings, choices) =>
        {
            var seed = (ulong)choices.Sum(choice => choice);
            var run = new RunId(scenario.Get, choices.Length - 5, settings.Get, seed, [.. choices]);

            var link = RunLink.Write(run);

            Assert.Equal(run, RunLink.Read(link));
            Assert.Matches("^[A-Za-z0-9._~-]*$", link);
        }).QuickCheckThrowOnFailure();

    [Theory]
    [InlineData("", "Character 1: expected a dot after the format version.")]
    [InlineData("2.quorum.1.42..", "Character 1: format \"2\" is unknown, expected format 1.")]
    [InlineData("quorum.1.42..", "Character 1: format \"quorum\" is unknown, expected format 1.")]
    [InlineData("1.quo rum.1.42..", "Character 6: ' ' isn't allowed here; expected a letter, a digit, -, _ or ~.")]
    [InlineData("1.quorum.one.42..", "Character 10: expected the scenario version, a number from -2147483648")]
    [InlineData("1.quorum.1.-2..", "Character 12: expected the seed, a number from 0 to 18446744073709551615.")]
    [InlineData("1.quorum.1.42.n_3", "Character 18: expected a dot after the settings.")]
    [InlineData("1.quorum.1.42.n~3.", "Character 18: expected ~ or four hexadecimal digits after ~.")]
    [InlineData("1.quorum.1.42..AB*", "Character 18: '*' isn't allowed here; expected a letter, a digit, - or _.")]
    [InlineData("1.quorum.1.42..ABg",
        "Character 19: the last choice is incomplete; expected a letter, a digit, - or _.")]
    [InlineData("1.quorum.1.42..A__-C", "Character 20: expected a choice up to 65535.")]
    [InlineData("1.quorum.1.42..gggggA", "Character 20: expected a choice up to 65535.")]
    public void A_text_that_is_no_link_is_refused_at_its_first_wrong_character(string text, string message)
    {
        var error = Assert.Throws<FormatException>(() => RunLink.Read(text));

        Assert.StartsWith(message, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_text_is_measured_before_it_is_read()
    {
        const string Start = "1.quorum.1.42..";
        var longest = Start.PadRight(RunLink.MaxLength, 'A');

        Assert.Equal(RunLink.MaxLength - Start.Length, RunLink.Read(longest).Choices.Length);
        Assert.Equal(
            "Character 2001: expected the end, as a link has at most 2000 characters.",
            Assert.Throws<FormatException>(() => RunLink.Read(longest + "A")).Message);
    }

    [Theory]
    [InlineData("1.quorum.01.42..", 10)]
    [InlineData("1.quorum.1.42..gA", 16)]
    [InlineData("1.~0061.1.42..", 3)]
    [InlineData("1.pbs.1.0.m_0~002e5.", 18)]
    public void Each_run_has_one_link_and_other_spellings_are_refused(string text, int character)
    {
        var error = Assert.Throws<FormatException>(() => RunLink.Read(text));

        Assert.StartsWith($"Character {character}: expected", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Runs_are_equal_if_all_that_they_depend_on_is()
    {
        var run = new RunId("quorum", 1, "n=3", 1, [1, 2]);

        Assert.Equal(run, new RunId("quorum", 1, "n=3", 1, [1, 2]));
        Assert.Equal(run.GetHashCode(), new RunId("quorum", 1, "n=3", 1, [1, 2]).GetHashCode());
        Assert.NotEqual(run, run with { Choices = [1, 3] });
        Assert.NotEqual(run, run with { Seed = 2 });
        Assert.Equal(run with { Choices = [] }, run with { Choices = default });
    }
}
