using Interview.Simulation.Traces;

namespace Interview.Questions.Tests;

/// <summary>Tests diagrams that are defined as text within a page.</summary>
public sealed class PictureTests : IDisposable
{
    private readonly ContentFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_sequence_is_a_run_of_messages_and_events()
    {
        var sequence = Assert.IsType<SequencePart>(Part("""
            ```sequence
            Client -> Leader: write x = 1
            Leader x> Follower: copy: x = 1
            Leader: crashes
            ```
            """));

        Assert.Equal(["Client", "Leader", "Follower"], sequence.Trace.Lanes.Select(lane => lane.Id));
        Assert.Equal(
            """
            1  Client    send       write x = 1
            2  Leader    receive 1
            3  Leader    send       copy: x = 1 (lost)
            4  Follower  drop 3
            5  Leader    crash      crashes

            """,
            TraceText.Of(sequence.Trace));
        Assert.Equal(
            ["Client to Leader: write x = 1", "Leader to Follower: copy: x = 1 (lost)", "Leader: crashes"],
            sequence.Sentences);
    }

    [Fact]
    public void A_flow_is_a_list_of_paths()
    {
        var paths = Assert.IsType<FlowPart>(Part("""
            ```flow
            Client -> Server -> Cache: a hit
            Client -> Server
            ```
            """)).Paths;

        Assert.Equal(
            [("Client, Server, Cache", "a hit"), ("Client, Server", "")],
            paths.Select(path => (string.Join(", ", path.Boxes), path.Words)));
    }

    [Theory]
    [InlineData("sequence", "Client -> Leader")]
    [InlineData("sequence", "Client -> Leader -> Follower: write")]
    [InlineData("sequence", "Client => Leader: write")]
    [InlineData("sequence", "Client -> Client: write")]
    [InlineData("sequence", ": write")]
    [InlineData("flow", "Client")]
    [InlineData("flow", "Client -> : a hit")]
    public void A_line_that_cannot_be_drawn_is_a_fault_with_its_own_line(string picture, string line)
    {
        var bank = _folder.Write("docs/page.md", Page($"```{picture}\nA -> B: good\n\n{line}\n```")).Load();

        Assert.Equal(9, Assert.Single(bank.Faults).Line);
        Assert.Empty(bank.Docs);
    }

    [Fact]
    public void A_picture_without_lines_is_a_fault()
    {
        var bank = _folder.Write("docs/page.md", Page("```flow\n```")).Load();

        Assert.Equal(
            "docs/page.md:6: The picture \"flow\" is empty. Write its lines, or remove it.",
            Assert.Single(bank.Faults).ToString());
    }

    private static string Page(string body) => $"---\ntitle: T\nsummary: S.\n---\n\n{body}\n";

    private DocumentPart Part(string body) =>
        Assert.Single(Assert.Single(_folder.Write("docs/page.md", Page(body)).Load().Docs).Parts);
}
