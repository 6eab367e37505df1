using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Hiring.Sets.Updating;

/// <summary>Options are matched by equal text. Any other pair counts only if the curator confirms it.</summary>
public abstract class OptionMatchingTests(Database database)
{
    private const string Payment = "Safe?\n\n- [x] Send a key\n- [ ] Raise the timeuot\n- [ ] Add a replica";
    private const string Retyped = "Safe?\n\n- [ ] Raise the timeout\n- [ ] Add a replica\n- [x] Send the same key";

    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task Options_that_are_reworded_and_moved_keep_one_ranking_and_every_score()
    {
        var test = await RetypeAfterTwoAnswers();
        Assert.Empty((await test.Preview())!.EarlierTexts);

        var update = await test.Update();
        await test.Take("2", "0");
        await test.Take("0", "0");

        Assert.False(update.IsSeparate);
        Assert.Equal("2/2, 1/2, 2/2, 1/2", await test.GetScores());
    }

    [Fact]
    public async Task A_confirmation_cannot_take_an_option_that_is_already_matched()
    {
        var test = await RetypeAfterTwoAnswers();
        await test.Edit("Safe?\n\n- [x] Raise the timeout\n- [ ] Add a replica\n- [ ] Send the same key");
        var choice = Assert.Single(await test.ConfirmAll()) with
        {
            Pairs = new Dictionary<int, int> { [0] = 1, [1] = 0, [2] = 2 },
        };

        var text = Assert.Single((await test.Preview(choice))!.EarlierTexts);

        Assert.Equal([new(1, 0)], text.Choice.Pairs);
        Assert.False(text.IsConfirmed);
    }

    [Fact]
    public async Task An_option_that_was_typed_over_and_made_correct_needs_a_confirmation()
    {
        var test = await OpenTest.Create(database);
        var candidate = await test.Take("1", "0");
        await test.Edit("Which one elcts?\n\n- [ ] Rafft\n- [x] Paxos");
        Assert.Equal(EditEffect.Separate, (await test.Preview())!.Effect);

        await test.Update(await test.ConfirmAll());

        var item = (await test.GetItems(candidate))[0];
        Assert.Equal(("FTP", 1), (item.Question.Describe(item.Response!).Plain, item.Score));
        Assert.Equal("Paxos", item.Solution.RightAnswer.Plain);
    }

    [Fact]
    public async Task Listings_that_differ_only_in_indentation_are_told_apart()
    {
        const string Outside = "\n  ```python\n  if a:\n      b()\n  c()\n  ```";
        const string Inside = "\n  ```python\n  if a:\n      b()\n      c()\n  ```";
        var test = await OpenTest.Create(database, body: $"Which?\n\n- [x]{Outside}\n- [ ]{Inside}");
        await test.Take("0", "0");
        await test.Edit($"Which?\n\n- [ ]{Inside}\n- [x]{Outside}");

        await test.Update();
        await test.Take("1", "0");

        Assert.Equal("2/2, 2/2", await test.GetScores());
    }

    [Fact]
    public async Task Reworded_steps_of_an_ordering_are_not_paired_by_position()
    {
        const string Keys = "kind: order\nbefore: [1 < 2, 2 < 3]";
        var test = await OpenTest.Create(database, Keys, "Order them.\n\n1. Vote\n2. Append\n3. Commit");
        await test.Take("1,2,3", "0");
        await test.Edit("Order them.\n\n1. Commit\n2. Append it\n3. Vote for one", Keys);

        Assert.True((await test.Update()).IsSeparate);
        Assert.Equal("2/2", await test.GetScores());
    }

    [Fact]
    public async Task New_constraints_of_an_ordering_are_a_new_key()
    {
        const string Body = "Order them.\n\n1. Vote\n2. Append\n3. Commit";
        var test = await OpenTest.Create(database, "kind: order\nbefore: [1 < 2, 2 < 3]", Body);
        await test.Take("2,1,3", "0");
        await test.Edit(Body, "kind: order\nbefore: [1 < 3, 2 < 3]");

        Assert.Equal(EditEffect.Rescored, Assert.Single((await test.FindPending()).Edits).Effect);
        await test.Update();

        Assert.Equal("2/2", await test.GetScores());
    }

    [Fact]
    public async Task A_correction_matches_options_by_the_same_rule_as_an_update()
    {
        var test = await RetypeAfterTwoAnswers();
        var asked = (await test.GetItems(await test.Take("0", "0")))[0].ContentHash;
        var request = new CorrectionRequest(asked, (await test.FindItem()).Question.ContentHash);

        var preview = await database.Corrections.Preview(test.Team.Curator, test.Team.Id, test.Id, request, Cancel);

        Assert.Equal([new(0, 2), new(1, 0)], Assert.Single(preview!.EarlierTexts).Choice.Pairs);
        Assert.Empty(preview.Changes);
    }

    [Fact]
    public async Task An_answer_with_a_word_that_the_first_text_lacked_is_scored_by_its_own_text()
    {
        const string Log = "Every new command goes into the {{log}} before it is ever applied.";
        const string Leader = "One server in each term is the {{leader}} of the whole cluster today.";
        var test = await OpenTest.Create(database, "kind: cloze\nwords: [leader, log, dsik]", $"{Leader}\n\n{Log}");
        await test.Take("leader|log", "0");
        await test.Edit($"{Log}\n\n{Leader}", "kind: cloze\nwords: [leader, log, disk]");
        await test.Update();

        var items = await test.GetItems(await test.Take("log|disk", "0"));

        Assert.Equal(0.5, items[0].Score);
    }

    [Fact]
    public async Task Options_that_are_equal_in_only_one_variant_need_a_confirmation()
    {
        const string Keys = "kind: single-choice\nvary:\n  n: [2, 5]";
        var test = await OpenTest.Create(database, Keys, "Links of {n}?\n\n- [x] {= n + 1}\n- [ ] {= n * 2}");
        var asked = (await test.FindItem()).Question.ContentHash;
        var corrected = await test.Edit("Links of {n}?\n\n- [ ] {= n + 1}\n- [x] {= n * n}", Keys);

        var preview = await database.Corrections
            .Preview(test.Team.Curator, test.Team.Id, test.Id, new(asked, corrected.ContentHash), Cancel);

        Assert.Equal(1, Assert.Single(Assert.Single(preview!.EarlierTexts).Reworded).Part.Index);
    }

    [Fact]
    public async Task A_number_keeps_its_unit_when_the_key_gets_another()
    {
        var test = await OpenTest.Create(database, "kind: numeric\nanswer: 2000 ms", "How long?");
        await test.Take("2000", "0");
        await test.Take("2", "0");
        await test.Edit("How long?", "kind: numeric\nanswer: 2 s");

        await test.Update(await test.ConfirmAll());
        await test.Take("2", "0");

        Assert.Equal("2/2, 1/2, 2/2", await test.GetScores());
    }

    [Fact]
    public async Task A_corrected_key_survives_reordering_and_is_shown_as_the_correct_answer()
    {
        var test = await OpenTest.Create(database, body: "Which elects?\n\n- [x] Gossip\n- [ ] Raft");
        var candidate = await test.Take("0", "0");
        await test.Take("1", "0");
        var hash = (await test.GetItems(candidate))[0].ContentHash;
        var request = new CorrectionRequest(hash, hash) { Key = new HashSet<int> { 1 } };
        await database.Corrections.Apply(test.Team.Curator, test.Team.Id, test.Id, request, "Why", Cancel);
        await test.Edit("Which elects?\n\n- [ ] Raft\n- [x] Gossip");

        await test.Update();
        await test.Take("0", "0");

        Assert.Equal("1/2, 2/2, 2/2", await test.GetScores());
        Assert.Equal("Raft", (await test.GetItems(candidate))[0].CorrectAnswer.Plain);
    }

    /// <summary>One picks the key, and one the typo. Then the typo is fixed, and the key removed and added.</summary>
    private async Task<OpenTest> RetypeAfterTwoAnswers()
    {
        var test = await OpenTest.Create(database, body: Payment);
        await test.Take("0", "0");
        await test.Take("1", "0");
        await test.Edit(Retyped);
        return test;
    }
}

public sealed class OptionMatchingOnSqlite(SqliteWithoutBank fixture)
    : OptionMatchingTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class OptionMatchingOnPostgreSql(PostgreSqlWithoutBank fixture)
    : OptionMatchingTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
