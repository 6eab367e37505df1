using Interview.Judge;
using Interview.Questions.Checking;
using Interview.Questions.Kinds.Code;

namespace Interview.Questions.Tests.Kinds;

public sealed class CodeTests : IDisposable
{
    private readonly ContentFolder _folder = new();

    private CodeQuestion Exercise => Load(CodeSamples.Exercise).FindExercise("counter")!;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_file_gives_the_start_the_check_the_solution_the_mistakes_and_the_follow_up()
    {
        var exercise = Exercise;

        Assert.Equal(("code", 10, CodeSamples.Start), (exercise.Kind, exercise.Minutes, exercise.Start));
        Assert.Equal("queue.Queue", Assert.Single(exercise.Exercise.Without));
        Assert.StartsWith("from threading import Thread\n", exercise.Exercise.Check, StringComparison.Ordinal);
        Assert.Equal(CodeSamples.Holds, Assert.Single(exercise.Solutions).Code);
        var mistake = Assert.Single(exercise.Mistakes);
        Assert.Equal(
            ("No lock at all", Verdict.Broken, CodeSamples.Broken, "Both threads read 0."),
            (mistake.Title, mistake.Verdict, mistake.Code, mistake.Text.Plain));
        Assert.Equal("\"I guard the read and the write with one lock.\"", exercise.Say!.Plain);
        Assert.Equal("What if the lock is hot?", exercise.FollowUp!.Question);
        Assert.Equal("\"I keep a counter for each thread.\"", exercise.FollowUp.Reply.Plain.Trim());
        Assert.Single(exercise.Hints);
    }

    [Theory]
    [InlineData("minutes: 10\n", "", "The key \"minutes\" has no value.")]
    [InlineData("## Start\n", "## Start\n\nWords.\n", "\"## Start\" needs one block of code, and nothing else.")]
    [InlineData("## Solution\n", "## Solution\n\nWords.\n", "\"## Solution\" has to begin with code that holds.")]
    [InlineData("### No lock at all\n", "", "A mistake has no name.")]
    [InlineData("verdict: broken\n", "", "The mistake \"No lock at all\" needs its verdict and its code.")]
    [InlineData("verdict: broken", "verdict: holds", "\"holds\" isn't the verdict of a mistake.")]
    [InlineData("**Follow-up:", "**Next:", "There is no follow-up question.")]
    [InlineData("level: 2\n", "level: 2\nvary:\n  n: 1..9\n", "A coding exercise can't vary.")]
    public void A_file_that_lacks_a_part_is_a_fault(string good, string bad, string problem) =>
        Assert.Equal(problem, Assert.Single(Load(Changed(good, bad)).Faults).Problem);

    [Fact]
    public void Lint_finds_nothing_in_a_good_exercise() => Assert.Empty(AnswerProof.Lint(Load(CodeSamples.Exercise)));

    [Theory]
    [InlineData("with self.guard:", "if True:", "The solution has to hold, but its verdict is broken.", "```python")]
    [InlineData("verdict: broken", "verdict: stuck", "The mistake \"No lock at all\" has to be stuck", "```python")]
    [InlineData(CodeSamples.Start, CodeSamples.Holds, "The starter code already passes.", "```python")]
    [InlineData(CodeSamples.Start, CodeSamples.Refused, "The starter code can't be run.", "class Counter")]
    [InlineData("def check():", "def check()", "The check can't be run.", "def check()")]
    public void Lint_names_the_line_that_the_judge_contradicts(string good, string bad, string problem, string line)
    {
        var text = Changed(good, bad);
        var bank = Load(text);

        var fault = Assert.Single(AnswerProof.Lint(bank));

        Assert.Empty(bank.Faults); // loading judges nothing
        Assert.StartsWith(problem, fault.Problem, StringComparison.Ordinal);
        Assert.Equal(line, text.Split('\n')[fault.Line - 1]);
    }

    [Theory]
    [InlineData(CodeSamples.Holds, 1, null)]
    [InlineData(CodeSamples.Broken, 0, "No lock at all")]
    [InlineData(CodeSamples.Stuck, 0, null)]
    [InlineData(CodeSamples.Refused, 0, null)]
    public void Only_code_that_holds_scores_and_only_the_same_failure_is_named(string code, int score, string? mistake)
    {
        var grade = Exercise.GradeAnswer(code);

        Assert.Equal((score, false), ((int)grade.Score, grade.IsUndecided));
        Assert.Equal(mistake, grade.Remarks.SingleOrDefault()?.About.Plain);
    }

    [Fact]
    public void Unknown_is_neither_right_nor_wrong() => Assert.Null(CodeQuestion.GetScore(Verdict.Unknown));

    [Fact]
    public void No_mistake_is_named_if_two_fail_alike()
    {
        var twin = $"### The same\n\nverdict: broken\n\n```python\n{CodeSamples.Broken}```\n\n## Hints";

        var exercise = Assert.Single(Load(Changed("## Hints", twin)).Exercises);

        Assert.Empty(exercise.GradeAnswer(CodeSamples.Broken).Remarks);
    }

    [Theory]
    [InlineData("\r\nx = 1\r\n\ty\0 = '<b>'  \n\n", "\nx = 1\n\ty = '<b>'\n")]
    [InlineData(" \n", null)]
    public void A_response_keeps_its_lines_and_its_indentation(string typed, string? response) =>
        Assert.Equal(response, Exercise.Read(typed).Response);

    [Fact]
    public void Two_exercises_of_one_name_are_a_fault()
    {
        _folder.Write("questions/other/counter.md", Changed(CodeSamples.Id, "other/counter"));

        Assert.Equal("questions/other/counter.md", Assert.Single(Load(CodeSamples.Exercise).Faults).File);
    }

    [Fact]
    public void A_quiz_leaves_an_exercise_out()
    {
        _folder.Write(
            "quizzes/one.md",
            "---\nslug: one\ntitle: One\nminutes: 5\nsections:\n"
            + "  - { name: A, title: A, questions: [code/counter] }\n---\n");

        var bank = Load(CodeSamples.Exercise);

        Assert.Empty(bank.Quizzes);
        Assert.Contains("is a coding exercise", Assert.Single(bank.Faults).Problem, StringComparison.Ordinal);
    }

    private static string Changed(string good, string bad) =>
        CodeSamples.Exercise.Replace(good, bad, StringComparison.Ordinal);

    private QuestionBank Load(string text) => _folder.Write("questions/code/counter.md", text).Load();
}
