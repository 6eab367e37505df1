using Interview.Questions.Checking;
using Interview.Questions.Scripts;
using Interview.Questions.Scripts.Matching;

namespace Interview.Questions.Tests;

public sealed class ScriptTests : IDisposable
{
    private const string File = "interviewer/answers/lost-read.yaml";

    private const string Script = """
        questions:
          - id: replicas
            file: How many replicas are there?
            means: how many replicas there are
            says: There are 3 replicas.
            meets: Asks for the replicas.
        points:
          - { point: Weighs speed., dive: 1, heard: [slow], read: replication/quorum }
        dives:
          - { dive: "Why not wait for all three?", ask: Why not all of them? }
        curveballs:
          - curveball: One replica confirms, and one answers.
            fixes:
              - { heard: [majority] }
              - { fix: Use majorities, outcome: holds, settings: w=2&r=2, why: They overlap. }
              - { fix: Add replicas, outcome: fails, why: They needn't overlap. }
              - { fix: Retry, outcome: fails, why: It can miss again. }
        """;

    private readonly ContentFolder _folder = new ContentFolder().Write("mocks/lost-read.md", Samples.Mock);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_script_is_tied_to_its_mock()
    {
        var bank = _folder.Write(File, Script).Load();
        var script = bank.Scripts.GetScript(bank.Mocks[0]);

        Assert.Empty(AnswerProof.Lint(bank));
        Assert.Equal(("replicas", 0), (Assert.Single(script.Intents).Id, script.Intents[0].Prompt));
        Assert.Equal(["replicas"], script.Points[0].Intents);
        Assert.Equal((2, 0), (script.Points[2].Stage, script.Points[2].Dive));
        Assert.Equal("Why not all of them?", script.Dives[0].Ask);
        Assert.Equal(["quorum?w=2&r=2", null, null], script.Drills[0].Options.Select(option => option.Run));
    }

    [Fact]
    public void A_bank_without_scripts_answers_what_its_mock_has_and_nothing_else()
    {
        var bank = _folder.Load();
        var script = bank.Scripts.GetScript(bank.Mocks[0]);

        Assert.Equal("Three of them.", Assert.Single(script.Understand("how many replikas do we have").Answers).Says);
        Assert.Empty(script.Understand("Which color is the logo?").Answers);
        Assert.Equal("Why not wait for all three?", script.Dives[0].Ask);
    }

    [Theory]
    [InlineData("There are 3", "There are five", "5: The answer says five, and mocks/lost-read.md doesn't.")]
    [InlineData("replicas are there?", "nodes?", "3: The mock has no clarifying question \"How many nodes?\".")]
    [InlineData("Weighs speed.", "Is fast.", "8: The mock has no point of the rubric \"Is fast.\".")]
    [InlineData("dive: 1", "dive: 1, unheard: speed", "8: The key \"unheard\" is unknown.")]
    [InlineData("dive: 1", "dive: 2", "8: The value of dive is \"2\".")]
    [InlineData("read: replication/quorum", "read: cooking", "8: The topic \"cooking\" is unknown.")]
    [InlineData("for all three?", "for two?", "10: The mock has no heading under \"Follow-ups\"")]
    [InlineData("    fixes:", "    point: 9\n    fixes:", "13: The value of point is \"9\".")]
    [InlineData("w=2&r=2", "w=many", "15: ")]
    [InlineData("points:", "points: [", "This cannot be read as YAML")]
    public void Lint_names_what_does_not_agree_with_the_mock(string right, string wrong, string fault)
    {
        var bank = _folder.Write(File, Script.Replace(right, wrong, StringComparison.Ordinal)).Load();

        var found = Assert.Single(AnswerProof.Lint(bank));

        Assert.Equal(File, found.File);
        Assert.Contains(fault, $"{found.Line}: {found.Problem}", StringComparison.Ordinal);
        Assert.NotEmpty(bank.Scripts.GetScript(bank.Mocks[0]).Understand("How many replicas are there?").Answers);
    }

    [Theory]
    [InlineData("interviewer/questions/lost-read.tsv", "lost-read\tWhy?\twhy", "The mock has no answer \"why\".")]
    [InlineData("interviewer/questions/lost-read.tsv", "lost-read,Why?,none", "This isn't a valid example.")]
    [InlineData("interviewer/answers/chat.yaml", "{}", "There is no mocks/chat.md.")]
    [InlineData(
        "interviewer/vectors.bin", "version https://git-lfs.github.com/spec/v1", "This isn't a word vector file.")]
    public void Lint_names_the_faults_of_the_other_files(string file, string text, string problem)
    {
        var found = Assert.Single(AnswerProof.Lint(_folder.Write(file, text).Load()));

        Assert.Equal((file, problem), (found.File, found.Problem));
    }

    [Theory]
    [InlineData("delete link", "Deleting the links is rare.", true)]
    [InlineData("delete link", "We delete old links.", false)]
    [InlineData("click … queue/kafka", "Each click counts. It goes to Kafka.", true)]
    [InlineData("click … queue/kafka", "Kafka gets each click.", false)]
    [InlineData("can't tell", "you cant tell", true)]
    public void A_phrase_is_heard_in_any_form_and_in_its_order(string phrase, string said, bool isHeard) =>
        Assert.Equal(isHeard, new Phrases(phrase).AreIn(new Utterance(said)));

    [Theory]
    [InlineData("There's no majority.", false)]
    [InlineData("I would not use a majority.", false)]
    [InlineData("No, a majority.", true)]
    [InlineData("Don't ack until a majority has it.", true)]
    public void A_denial_reaches_only_within_its_clause(string said, bool isAffirmed) =>
        Assert.Equal(isAffirmed, new Phrases("majority").AreAffirmedIn(new Utterance(said)));

    [Fact]
    public void Numbers_are_read_as_people_write_them() => Assert.Equal(
        [4200, 4200, 6e6, 6e6, 7, 1e6, 99.9, 500],
        StatedNumber.FindAll("4,200, 4.2k, 6M, 6 million, seven, a million, 99.9%, 500MB, p99, base62, one more")
            .Select(number => number.Value));

    [Fact]
    public void The_solver_solves_a_system_with_a_known_solution()
    {
        float[][] matrix = [[4], [12, 37], [-16, -43, 98]];
        float[] b = [-20, -43, 192];

        Algebra.Factor(matrix);
        Algebra.Solve(matrix, b);

        Assert.Equal([[2f], [6f, 1f], [-8f, 5f, 3f]], matrix);
        Assert.Equal([1f, 2f, 3f], b);
    }
}
