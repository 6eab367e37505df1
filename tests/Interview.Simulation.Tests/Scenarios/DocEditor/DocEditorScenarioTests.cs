using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios.DocEditor;

public sealed class DocEditorScenarioTests
{
    [Theory]
    [InlineData("mode=last-save&last=a", "aXbcdef", "aXbcdef")]
    [InlineData("mode=last-save&last=b", "abcdf", "abcdf")]
    [InlineData("mode=version-check&last=a", "abcdf", "abcdf")]
    [InlineData("mode=version-check&last=b", "aXbcdef", "aXbcdef")]
    [InlineData("mode=untransformed", "aXbcef", "aXbcdf")]
    [InlineData("mode=ot", "aXbcdf", "aXbcdf")]
    [InlineData("mode=crdt", "aXbcdf", "aXbcdf")]
    public void Each_way_to_combine_the_edits_gives_its_own_text(string query, string a, string b)
    {
        var played = Play(query);

        Assert.Equal(a, played.Fact("text"));
        Assert.Equal(b, played.Fact("text-b"));
        Assert.Equal("aXbcdf", played.Fact("intended"));
        Assert.Equal("aXbcef", played.Fact("untransformed"));
        Assert.Equal("5", played.Fact("shifted-index"));
        Assert.Equal(a == b ? "yes" : "no", played.Fact("equal"));
    }

    [Theory]
    [InlineData("last-save", false, true, "1", "0")]
    [InlineData("version-check", true, true, "1", "1")]
    [InlineData("untransformed", false, false, "1", "0")]
    [InlineData("ot", true, true, "2", "0")]
    [InlineData("crdt", true, true, "2", "0")]
    public void An_edit_is_kept_refused_or_lost(string mode, bool kept, bool equal, string keeps, string refuses)
    {
        var played = Play($"mode={mode}");

        Assert.Equal(kept, played.Verdict("no-edit-vanishes").Holds);
        Assert.Equal(equal, played.Verdict("replicas-equal").Holds);
        Assert.Equal((keeps, refuses), (played.Fact("kept"), played.Fact("refused")));
        Assert.Equal(!played.Holds(), played.ShowsViolation());
    }

    /// <summary>The intended result is computed from the characters, which are all distinct.</summary>
    [Fact]
    public void Transformation_and_identity_keep_both_edits_wherever_they_are()
    {
        foreach (var (insert, delete) in EveryPlace())
        {
            var intended = string.Concat("abcdef"
                .SelectMany((character, index) => index == insert ? $"X{character}" : $"{character}")
                .Concat(insert == 6 ? "X" : "")
                .Where(character => character != "abcdef"[delete]));
            foreach (var mode in (string[])["ot", "crdt"])
            {
                var played = Play($"mode={mode}&insert-at={insert}&delete-at={delete}");

                Assert.Equal(intended, played.Fact("text"));
                Assert.True(played.Holds());
            }
        }
    }

    /// <summary>An untransformed index is wrong if the other edit has shifted its target.</summary>
    [Fact]
    public void Untransformed_edits_go_wrong_wherever_they_are()
    {
        foreach (var (insert, delete) in EveryPlace())
        {
            var played = Play($"mode=untransformed&insert-at={insert}&delete-at={delete}");
            var (deletesAnother, insertsElsewhere) = (insert <= delete, insert > delete);

            Assert.Equal(deletesAnother, played.Fact("text") != played.Fact("intended"));
            Assert.Equal(insertsElsewhere, played.Fact("text-b") != played.Fact("intended"));
            Assert.False(played.Holds());
        }
    }

    // B's text has five characters left, so index 6 is out of range.
    [Fact]
    public void An_insertion_past_the_end_of_the_text_is_lost()
    {
        var played = Play("mode=untransformed&insert-at=6");

        Assert.Equal(("abcdfX", "abcdf", "1"), (played.Fact("text"), played.Fact("text-b"), played.Fact("kept")));
        Assert.Contains(
            "B receive from A: 6 {text = abcdf}",
            played.Lines());
    }

    [Fact]
    public void The_verdict_says_what_each_author_sees() => Assert.Equal(
        "1 of 2 edits is kept and 0 rejected; aXbcdf was intended, A sees aXbcef and B sees aXbcdf.",
        Play("mode=untransformed").Verdict("no-edit-vanishes").Reason);

    private static IEnumerable<(int Insert, int Delete)> EveryPlace() =>
        from insert in Enumerable.Range(0, 7)
        from delete in Enumerable.Range(0, 6)
        select (insert, delete);

    private static ScenarioRun Play(string query) => Ran.Scenario("doc-editor", query);
}
