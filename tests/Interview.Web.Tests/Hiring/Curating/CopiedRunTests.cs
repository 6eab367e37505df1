using Interview.Data.Questions;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Curating;

[Collection(nameof(SharedApp))]
public sealed class CopiedRunTests(App app)
{
    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    [Theory]
    [InlineData("her password", "her address", true)]
    [InlineData("Writes wait", "Updates wait", true)]
    [InlineData("has three replicas", "has five replicas", false)]
    [InlineData("Writes wait for two replicas in each data center.", "Buy two faster disks.", false)]
    public async Task A_copy_keeps_its_run_while_it_describes_the_same_system(string before, string after, bool runs)
    {
        var draft = Copy();
        var form = draft.Form!;

        form.Prompt = form.Prompt.Replace(before, after, StringComparison.Ordinal);
        form.Options[0].Text = form.Options[0].Text.Replace(before, after, StringComparison.Ordinal);
        var result = await Check(draft);

        Assert.Contains(after, result.Source, StringComparison.Ordinal);
        Assert.Equal((runs, !runs), (result.Question!.Run is not null, result.IsRunRemoved));
    }

    [Fact]
    public async Task A_drill_keeps_its_run()
    {
        var draft = new QuestionDraft(CopiedRuns.Copy(Bank.Find("concurrency/drill-attempts-with-limit")!));

        Assert.NotNull((await Check(draft)).Runnable!.Run);
    }

    [Fact]
    public async Task Another_key_removes_the_run_and_the_right_one_brings_it_back()
    {
        var draft = Copy();

        draft.Form!.SetCorrectOptions([1]);
        Assert.Null((await Check(draft)).Question!.Run);
        draft.Form.SetCorrectOptions([0]);
        Assert.True(KeyProof.IsProved((await Check(draft)).Runnable!));
    }

    [Fact]
    public async Task In_Markdown_a_key_that_the_run_refutes_is_a_problem()
    {
        var draft = Copy();
        draft.Form!.SetCorrectOptions([1]);

        draft.ShowMarkdown();

        Assert.StartsWith("The key says that option 1", (await Check(draft)).Problem, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Every_public_question_can_be_copied_and_retitled_with_its_key_and_its_proof()
    {
        var problems = new List<string>();
        foreach (var question in Bank.Questions.Concat(Bank.MockQuestions).Where(question => question.Kind != "code"))
        {
            var draft = new QuestionDraft(CopiedRuns.Copy(question));
            draft.Form?.Title = "Ours";
            var result = await Check(draft);
            if (result.Runnable is not { } copy || Describe(copy) != Describe(question))
            {
                problems.Add($"{question.Id}: {result.Problem}");
            }
        }

        Assert.True(problems.Count == 0, string.Join('\n', problems));

        static (string, string, bool) Describe(Question question) =>
            (question.Prompt.Plain, question.RightAnswer.Plain, KeyProof.AgreesWithRun(question));
    }

    private QuestionDraft Copy() => new(CopiedRuns.Copy(Bank.Find("replication/local-quorums-in-two-data-centers")!));

    private Task<CheckedDraft> Check(QuestionDraft draft) => app.Services.GetRequiredService<DraftChecker>()
        .Check(Guid.NewGuid(), $"{OwnQuestions.SubjectSlug}/{Guid.NewGuid():n}", draft);
}
