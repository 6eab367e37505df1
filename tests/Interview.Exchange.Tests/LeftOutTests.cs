using System.Text;
using Interview.Exchange.Anki;

namespace Interview.Exchange.Tests;

/// <summary>An unsupported question is reported and skipped, and the rest are imported.</summary>
public sealed class LeftOutTests
{
    private const string Essay = """
        <question type="essay"><name><text>Second</text></name>
        <questiontext format="html"><text>Why are leases short?</text></questiontext></question>
        """;

    [Theory]
    [InlineData("gift", "::First::What? {=a ~b\n\n::Second::Why? {}", "\"First\" was skipped.")]
    [InlineData("gift", "::First::How many? {#many}\n\n::Second::Why? {}", "\"First\" was skipped.")]
    [InlineData("gift", "::First::Safe? {\nYes\nNo\n}\n\n::Second::Why? {}", "\"First\" was skipped.")]
    [InlineData("csv", "kind,title,text,right\nopen,Second,Why?,\nriddle,First,What?,\n,,a,\n", "\"First\" was")]
    [InlineData("csv", "kind,title,text\nopen,Second,Why?\nopen,First,\"What?\n", "This row cannot be read")]
    [InlineData("csv", "kind,title,text\nnumeric,First,Many?\nopen,Second,Why?\n", "\"First\" was skipped.")]
    public void One_question_does_not_take_the_file_along(string format, string text, string note)
    {
        var import = Reading.Of(format, text);

        Assert.Equal("second", Assert.Single(import.Files).Name);
        Assert.StartsWith(note, Assert.Single(import.Notes).What, StringComparison.Ordinal);
        Assert.Null(import.Problem);
    }

    [Theory]
    [InlineData("cloze", "Of 5, {1:NUMERICAL:=3:0} are a majority.")]
    [InlineData("cloze", "Even are {1:MULTIRESPONSE:=2~=4~3}.")]
    [InlineData("truefalse", "Neither is right.")]
    [InlineData("calculated", "What is {a} + {b}?")]
    public void A_type_of_Moodle_that_the_bank_does_not_have_is_named(string type, string text)
    {
        var import = Reading.Of("moodle", $"""
            <quiz><question type="{type}"><name><text>First</text></name>
            <questiontext format="html"><text>{text}</text></questiontext></question>{Essay}</quiz>
            """);

        Assert.Equal("second", Assert.Single(import.Files).Name);
        Assert.StartsWith("\"First\" was skipped.", Assert.Single(import.Notes).What, StringComparison.Ordinal);
    }

    [Fact]
    public void A_note_of_Anki_without_a_front_is_named_by_its_back()
    {
        var collection = AnkiCollection.Write(
            [new AnkiNote(["Why?", "So."], [], []), new AnkiNote(["", "<i>A back</i>"], [], [])],
            DateTimeOffset.UnixEpoch);

        var import = Reading.Of("anki", Reading.Zip(("collection.anki2", collection)));

        Assert.Single(import.Files);
        Assert.Equal(new Note(2, "\"A back\" was skipped. It has no question text."), Assert.Single(import.Notes));
    }

    [Theory]
    [InlineData("gift", "// an export that failed")]
    [InlineData("gift", "\n")]
    [InlineData("aiken", "\n")]
    [InlineData("csv", "kind,text\n")]
    [InlineData("moodle", "<quiz/>")]
    public void A_file_without_a_question_is_a_problem(string format, string text) => Assert.StartsWith(
        "No question in the format", Reading.Of(format, text).Problem?.What, StringComparison.Ordinal);

    [Theory]
    [InlineData("aiken", "The leader sends heartbeats to each follower\n", "")]
    [InlineData("csv", ",\"A follower: it votes once\",yes\n", "kind,text,right\nmultiple-choice,What?,\n")]
    [InlineData("gift", "What is it? {=the leader ~it: a follower}\n\n", "")]
    [InlineData("moodle", "a<br/>", "<quiz><question type='essay'><questiontext><text>")]
    [Trait("Category", "Slow")]
    public async Task Ten_times_the_size_takes_no_hundred_times_the_time(string format, string part, string start)
    {
        var text = Encoding.UTF8.GetBytes(start + string.Concat(Enumerable.Repeat(part, 100_000)));

        // This takes seconds if parsing is linear, and many minutes if it's quadratic.
        await Task.Run(() => Reading.Of(format, text), TestContext.Current.CancellationToken)
            .WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
    }

    [Fact]
    public void Whoever_waits_for_a_large_file_hears_how_far_it_is()
    {
        var counts = new Counts();

        Importing.Read(
            "gift", new MemoryStream("One? {T}\n\nTwo? {F}"u8.ToArray()), "replication", new ImportDefaults(), counts);

        Assert.Equal([1, 2], counts.Reported);
    }

    private sealed class Counts : IProgress<int>
    {
        public List<int> Reported { get; } = [];

        public void Report(int value) => Reported.Add(value);
    }
}
