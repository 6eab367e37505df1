using Interview.Web.Hiring.TeamQuestions.Editing;

namespace Interview.Web.UnitTests.Hiring;

public sealed class QuestionMergeTests
{
    private const string Locks = """
        ---
        title: Locks
        kind: single-choice
        topic: replication/quorum
        level: 3
        ---

        Which lock expires?

        - [ ] A mutex
        - [x] A lease
        - [ ] A semaphore
        """;

    [Fact]
    public void Marking_an_option_that_a_colleague_typed_over_is_a_conflict()
    {
        var (theirs, mine) = (Open(), Open());
        theirs.Form!.Options[2].Text = "A lock that never expires";
        mine.Form!.SetCorrectOptions([2]);

        var merge = QuestionMerge.Compute(Open(), theirs, mine);

        Assert.True(merge.HasConflict);
        Assert.Equal("A semaphore", merge.KeepingMine.Form!.Options.Single(option => option.IsCorrect).Text);
    }

    [Fact]
    public void A_new_number_and_a_colleagues_new_unit_are_a_conflict()
    {
        var text = "---\nkind: numeric\nanswer: 20\nunit: ms\n---\n\nHow long is the lease?";
        var theirs = new QuestionDraft(text.Replace("unit: ms", "unit: s", StringComparison.Ordinal));
        var mine = new QuestionDraft(text);
        mine.Form!.Number = "500";

        var merge = QuestionMerge.Compute(new QuestionDraft(text), theirs, mine);

        Assert.True(merge.HasConflict);
        Assert.Contains("unit: ms", merge.KeepingMine.GetText(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_merged_answer_is_one_that_somebody_saw()
    {
        var random = new Random(131);
        for (var run = 0; run < 500; run++)
        {
            var (theirs, mine) = (Edit(Open(), random), Edit(Open(), random));
            var (before, theirAnswer, myAnswer) = (ReadAnswer(Open()), ReadAnswer(theirs), ReadAnswer(mine));

            var merge = QuestionMerge.Compute(Open(), theirs, mine);

            Assert.Equal(myAnswer == before ? theirAnswer : myAnswer, ReadAnswer(merge.KeepingMine));
            Assert.Equal(theirAnswer == before ? myAnswer : theirAnswer, ReadAnswer(merge.UsingTheirs));
            Assert.Equal(myAnswer != before && theirAnswer != before && myAnswer != theirAnswer, merge.HasConflict);
        }
    }

    private static QuestionDraft Open() => new(Locks);

    /// <summary>No edit changes anything but the answer, so the whole text stands for it.</summary>
    private static string ReadAnswer(QuestionDraft draft) => draft.Form!.ToMarkdown();

    private static QuestionDraft Edit(QuestionDraft draft, Random random)
    {
        var form = draft.Form!;
        for (var edits = random.Next(3); edits > 0; edits--)
        {
            var (row, text) = (random.Next(4), $"Text {random.Next(3)}");
            Action[] choices =
            [
                () => form.Options[row].Text = text,
                () => form.Options[row].Text = "",
                () => form.SetCorrectOptions([row]),
                () => form.SetKind(QuestionForm.Kinds[random.Next(QuestionForm.Kinds.Length)].Value),
                () => form.Rubric[row].Text = text,
                () => form.ModelAnswer = text,
                () => form.Number = $"{row}",
            ];
            choices[random.Next(choices.Length)]();
        }

        return draft;
    }
}
