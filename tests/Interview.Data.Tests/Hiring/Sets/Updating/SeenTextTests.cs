using Interview.Data.Hiring;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Model;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Upgrades;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Hiring.Sets.Updating;

/// <summary>Unless a curator confirms otherwise, a new key reaches only the answers to the very same text.</summary>
public sealed class SeenTextTests(SqliteWithoutBank fixture) : IClassFixture<SqliteWithoutBank>
{
    private const string Survives = "Which one survives a reboot?\n\n";
    private const string IsLost = "Which one is lost in a reboot?\n\n";
    private const string LogIsCorrect = "- [ ] A page cache\n- [x] A synced log\n- [ ] A CPU register";
    private const string CacheIsCorrect = "- [x] A page cache\n- [ ] A synced log\n- [ ] A CPU register";
    private const string Steps = "\n\n1. Vote\n2. Append\n3. Commit";
    private const string Table = "\n\n| Service | Port |\n|---|---|\n";
    private const string Varies = "\nvary:\n  n: [3]";

    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task An_option_that_is_typed_over_and_later_made_correct_changes_no_earlier_score()
    {
        var test = await Create();
        await test.Take("0", "0");
        await test.Take("1", "0");
        await test.Edit(Survives + "- [ ] A replicated disk\n- [x] A synced log\n- [ ] A CPU register");
        await test.Update();
        await test.Edit(Survives + "- [x] A replicated disk\n- [ ] A synced log\n- [ ] A CPU register");

        await test.Update();

        Assert.Equal("1/2, 2/2", await test.GetScores());
    }

    [Fact]
    public async Task A_new_key_reaches_only_those_who_saw_its_prompt()
    {
        var test = await Create();
        var earlier = await test.Take("1", "0");
        await test.Edit(IsLost + LogIsCorrect);
        await test.Update();
        await test.Take("0", "0");
        await test.Edit(IsLost + CacheIsCorrect);

        await test.Update();
        await test.Take("0", "0");

        var item = (await test.GetItems(earlier))[0];
        Assert.Equal("2/2, 2/2, 2/2", await test.GetScores());
        Assert.Equal("Which one survives a reboot?", item.Solution.Prompt.Plain);
        Assert.Equal("A synced log", item.CorrectAnswer.Plain);
        Assert.Null(item.Correction);
    }

    [Theory]
    [InlineData("true-false\nanswer: true", "Raft elects.", "true-false\nanswer: false", "FTP elects.", "true")]
    [InlineData("numeric\nanswer: 3", "A majority of five?", "numeric\nanswer: 2", "A minority of five?", "3")]
    [InlineData(
        "numeric\nanswer: \"{n}\"" + Varies,
        "What is {n}?",
        "numeric\nanswer: \"{= n * 2}\"" + Varies,
        "Double {n}?",
        "3")]
    [InlineData(
        "order\nbefore: [1 < 2, 2 < 3]", "In order." + Steps, "order\nbefore: [1 < 2]", "Vote first." + Steps, "1,3,2")]
    public async Task A_prompt_and_then_a_key_of_any_kind_change_no_earlier_score(
        string kind, string body, string newKind, string newBody, string answer)
    {
        var test = await OpenTest.Create(fixture.Database, $"kind: {kind}", body);
        await test.Take(answer, "0");
        var before = await test.GetScores();
        await test.Edit(newBody, $"kind: {kind}");
        await test.Update();
        await test.Edit(newBody, $"kind: {newKind}");

        await test.Update();

        Assert.Equal(before, await test.GetScores());
    }

    [Theory]
    [InlineData(
        "multiple-choice",
        "Which elect?\n\n- [x] Raft\n- [x] Paxos\n- [ ] FTP",
        "Which copy?\n\n- [x] Raft\n- [x] Paxos\n- [ ] FTP",
        "Which copy?\n\n- [ ] Raft\n- [ ] Paxos\n- [x] FTP",
        "0,1")]
    [InlineData(
        "match",
        "Which port?" + Table + "| DNS | 53 |\n| SSH | 22 |\n| HTTP | 80 |",
        "Which port is next?" + Table + "| DNS | 53 |\n| SSH | 22 |\n| HTTP | 80 |",
        "Which port is next?" + Table + "| DNS | 22 |\n| SSH | 80 |\n| HTTP | 53 |",
        "0,1,2")]
    [InlineData(
        "cloze",
        "In Raft, the server that everyone else knows as the {{leader}} sends.",
        "In FTP, the server that everyone else knows as the {{leader}} sends.",
        "In FTP, the server that everyone else knows as the {{host}} sends.",
        "leader")]
    public async Task A_prompt_and_then_a_key_among_its_parts_change_no_earlier_score(
        string kind, string body, string reworded, string rekeyed, string answer)
    {
        var test = await OpenTest.Create(fixture.Database, $"kind: {kind}", body);
        await test.Take(answer, "0");
        await test.Edit(reworded, $"kind: {kind}");
        await test.Update();
        await test.Edit(rekeyed, $"kind: {kind}");

        await test.Update();

        Assert.Equal("2/2", await test.GetScores());
    }

    [Fact]
    public async Task An_attempt_that_is_running_during_the_updates_is_scored_by_its_own_text()
    {
        var test = await Create();
        var running = await Attempt.Start(fixture.Database, (await test.Team.Invites(test.Id)).Key);
        await test.Edit(IsLost + LogIsCorrect);
        await test.Update();
        await test.Edit(IsLost + CacheIsCorrect);
        await test.Update();

        await running.Answers(0, "1");
        await running.Submits();

        Assert.Equal("1/2", await test.GetScores());
    }

    [Fact]
    public async Task A_key_that_the_team_changed_for_one_prompt_does_not_score_another()
    {
        var test = await Create();
        var hash = (await test.GetItems(await test.Take("0", "0")))[0].ContentHash;
        var request = new CorrectionRequest(hash, hash) { Key = new HashSet<int> { 0 } };
        await Apply(test, request);
        await test.Edit("Which one is durable?\n\n" + LogIsCorrect);

        await test.Update();
        var current = (await test.FindCurrent()).Id;
        await test.Take(await test.Team.Invites(current), "1", "0");

        Assert.Equal(("2/2", "2/2"), (await test.GetScores(), await test.GetScores(current)));
    }

    [Fact]
    public async Task A_correction_with_another_prompt_changes_no_score_unconfirmed()
    {
        var test = await Create();
        var hash = (await test.GetItems(await test.Take("1", "0")))[0].ContentHash;
        var request = new CorrectionRequest(hash, (await test.Edit(IsLost + CacheIsCorrect)).ContentHash);

        var outcome = await Apply(test, request);

        Assert.IsType<TeamRefusal.InvalidCorrection>(outcome.Refusal);
        Assert.Equal("2/2", await test.GetScores());
    }

    [Fact]
    public async Task A_preview_shows_both_texts_and_who_would_gain_or_lose()
    {
        var test = await Create();
        await test.Take("0", "0");
        await test.Take("1", "0");
        await test.Take("2", "0");
        await Attempt.Start(fixture.Database, (await test.Team.Invites(test.Id)).Key);
        await test.Edit(IsLost + LogIsCorrect);
        await test.Update();
        await test.Edit(IsLost + CacheIsCorrect);

        var text = Assert.Single((await test.Preview())!.EarlierTexts);

        Assert.Equal(("Which one survives a reboot?", "A synced log"), (text.Asked.Prompt.Plain, text.Asked.Key));
        Assert.Equal((IsLost.Trim(), "A page cache"), (text.Corrected.Prompt.Plain, text.Corrected.Key));
        Assert.Equal(
            [("A page cache", 0, 1), ("A synced log", 1, 0)],
            text.Changes.Select(change => (change.Answer, (int)change.Before, (int)change.After)));
        Assert.Equal((1, false), (text.Taking, text.IsConfirmed));
    }

    [Fact]
    public async Task A_reviewer_sees_the_changes_without_names()
    {
        var test = await Create();
        await test.Take("0", "0");
        await test.Edit(IsLost + CacheIsCorrect);

        var preview = await test.Get<SetUpdates>().Preview(test.Team.Reviewer, test.Team.Id, test.Set, new(""), Cancel);

        Assert.Equal("A candidate", Assert.Single(Assert.Single(preview!.EarlierTexts).Changes).Name);
    }

    [Fact]
    public async Task A_confirmation_holds_for_one_key_only()
    {
        var test = await Create();
        await test.Take("0", "0");
        await test.Edit(IsLost + CacheIsCorrect);
        await test.Update(await test.ConfirmAll());
        await test.Take("0", "0");
        Assert.Equal("2/2, 2/2", await test.GetScores());
        await test.Edit(IsLost + LogIsCorrect);

        await test.Update();

        Assert.Equal("2/2, 1/2", await test.GetScores());
    }

    [Fact]
    public async Task A_wording_that_comes_back_with_a_new_key_rescores_only_its_own_answers()
    {
        var test = await Create();
        await test.Take("1", "0");
        await test.Edit(IsLost + LogIsCorrect);
        await test.Update();
        await test.Take("1", "0");
        await test.Edit(Survives + CacheIsCorrect);

        await test.Update();

        Assert.Equal("1/2, 2/2", await test.GetScores());
    }

    [Fact]
    public async Task Options_that_refer_to_their_places_are_another_wording_in_another_order()
    {
        const string Keys = $"{OpenTest.Choice}\nkeep-order: true";
        var test = await OpenTest.Create(
            fixture.Database, Keys, "Which?\n\n- [ ] Raft\n- [x] The one above\n- [ ] FTP");
        await test.Take("1", "0");
        await test.Edit("Which?\n\n- [ ] FTP\n- [ ] The one above\n- [x] Raft", Keys);

        await test.Update();

        Assert.Equal("2/2", await test.GetScores());
    }

    [Fact]
    public async Task A_confirmation_is_refused_if_someone_has_finished_whose_score_it_would_change()
    {
        var test = await Create();
        await test.Take("1", "0");
        var hash = (await test.FindItem()).Question.ContentHash;
        var edited = await test.Edit(IsLost + CacheIsCorrect);
        var update = new SetUpdateRequest((await test.FindPending()).Basis) { Choices = [.. await test.ConfirmAll()] };
        var correction = await test.Team.Confirms(test.Id, new(hash, edited.ContentHash));

        await test.Take("1", "0");

        Assert.IsType<TeamRefusal.EditConflict>((await test.Apply(update)).Refusal);
        Assert.IsType<TeamRefusal.EditConflict>((await Apply(test, correction)).Refusal);
        Assert.Equal("2/2, 2/2", await test.GetScores());
    }

    [Fact]
    public async Task A_confirmation_is_refused_if_the_question_was_edited_again()
    {
        var test = await Create();
        await test.Take("1", "0");
        await test.Edit(IsLost + CacheIsCorrect);
        var choices = await test.ConfirmAll();
        await test.Edit("Which one is fastest?\n\n" + CacheIsCorrect);

        var result = await test.Apply(new((await test.FindPending()).Basis) { Choices = [.. choices] });

        Assert.IsType<TeamRefusal.EditConflict>(result.Refusal);
        Assert.Equal("2/2", await test.GetScores());
    }

    [Fact]
    public async Task A_discarded_key_changes_no_score()
    {
        var test = await Create();
        await test.Take("1", "0");
        await test.Edit(IsLost + LogIsCorrect);
        await test.Update();
        await test.Take("1", "0");
        await test.Edit(IsLost + CacheIsCorrect);

        await test.Get<SetDiscards>()
            .Discard(test.Team.Curator, test.Team.Id, test.Set, (await test.FindPending()).Basis, Cancel);
        await test.Update();

        Assert.Equal("2/2, 2/2", await test.GetScores());
    }

    [Theory]
    [InlineData(Survives + "- [ ] A page cache\n- [x] Flash memory\n- [ ] A CPU register")]
    [InlineData("Which one elects a leader?\n\n- [ ] FTP\n- [x] Raft\n- [ ] DNS")]
    public async Task A_correct_option_that_is_typed_over_with_another_makes_another_question(string body)
    {
        var test = await Create();
        await test.Take("1", "0");
        await test.Edit(body);

        var update = await test.Update();

        Assert.True(update.IsSeparate);
        Assert.Equal("2/2", await test.GetScores());
    }

    [Fact]
    public async Task A_correct_option_in_other_words_keeps_one_ranking_once_it_is_confirmed()
    {
        var test = await Create();
        await test.Take("1", "0");
        await test.Edit(Survives + "- [ ] A page cache\n- [x] The flushed journal\n- [ ] A CPU register");

        var update = await test.Update(await test.ConfirmAll());
        await test.Take("1", "0");

        Assert.False(update.IsSeparate);
        Assert.Equal("2/2, 2/2", await test.GetScores());
    }

    [Fact]
    public async Task An_option_does_not_get_the_picks_of_the_one_that_it_replaced()
    {
        var test = await Create();
        await test.Take("0", "0");
        await test.Edit(Survives + "- [ ] Video memory\n- [x] A synced log\n- [ ] A CPU register");

        await test.Update();

        var option = (await FindReport(test)).Options[0];
        Assert.Equal(("Video memory", 0), (option.Option.Text.Plain, option.Share));
    }

    [Fact]
    public async Task Reordering_keeps_a_key_that_the_team_changed_for_an_earlier_wording_in_format_8()
    {
        var test = await OpenTest.Create(fixture.Database);
        var original = (await test.GetItems(await test.Take("1", "0")))[0].ContentHash;
        await test.Edit(OpenTest.Fixed);
        await test.Update();
        await test.Take("1", "0");
        await AcceptBothOptionsAsInFormat8(test, original);
        await test.Edit("Which one elects?\n\n- [ ] FTP\n- [x] Raft");

        await test.Update();
        await test.Take("0", "0");

        Assert.Equal("2/2, 2/2, 2/2", await test.GetScores());
    }

    [Theory]
    [InlineData("20 ms", "2 s", "20", "2000")]
    [InlineData("5 MB", "5 GB", "5", "5000")]
    [InlineData("5 %", "0.5", "5", "50")]
    public async Task A_confirmed_key_in_another_unit_scores_the_converted_answers(
        string oldKey, string newKey, string wrong, string right)
    {
        var test = await OpenTest.Create(fixture.Database, $"kind: numeric\nanswer: {oldKey}", "How much?");
        await test.Take(wrong, "0");
        await test.Take(right, "0");
        await test.Edit("How much?", $"kind: numeric\nanswer: {newKey}");

        await test.Update(await test.ConfirmAll());

        Assert.Equal("1/2, 2/2", await test.GetScores());
    }

    [Fact]
    public async Task Another_unit_beside_the_field_is_another_wording()
    {
        var test = await OpenTest.Create(fixture.Database, "kind: numeric\nanswer: 5 ms", "How long?");
        await test.Take("5", "0");
        await test.Edit("How long?", "kind: numeric\nanswer: 5 s");
        Assert.Single((await test.Preview())!.EarlierTexts);

        await test.Update();

        Assert.Equal("2/2", await test.GetScores());
    }

    [Fact]
    public async Task An_answer_that_format_8_did_not_convert_keeps_its_score_until_it_is_reviewed()
    {
        var test = await OpenTest.Create(fixture.Database, "kind: numeric\nanswer: 20 ms", "How long?");
        var original = (await test.GetItems(await test.Take("2000", "0")))[0].ContentHash;
        var corrected = (await test.Edit("How long?", "kind: numeric\nanswer: 2 s")).ContentHash;
        var request = new CorrectionRequest(original, corrected);
        await Apply(test, await test.Team.Confirms(test.Id, request));
        await StoreCorrection(test, original, new(corrected, "Why", Guid.Empty));
        Assert.Equal("1/2", await test.GetScores());
        Assert.Equal(1, (await FindReport(test)).Misscored);

        await Apply(test, await test.Team.Confirms(test.Id, request));

        Assert.Equal("2/2", await test.GetScores());
    }

    [Fact]
    public async Task A_correction_of_format_8_goes_on_scoring_later_answers_to_the_original_wording()
    {
        var test = await OpenTest.Create(fixture.Database, "kind: numeric\nanswer: 20", "How mny?");
        var original = (await test.GetItems(await test.Take("20", "0")))[0].ContentHash;
        var corrected = (await test.Edit("How many?", "kind: numeric\nanswer: 30")).ContentHash;
        await Apply(test, await test.Team.Confirms(test.Id, new CorrectionRequest(original, corrected)));
        await StoreCorrection(test, original, new(corrected, "Why", Guid.Empty));

        await test.Take("30", "0");

        Assert.Equal(("1/2, 2/2", 0), (await test.GetScores(), (await FindReport(test)).Misscored));
    }

    [Fact]
    public async Task A_rewording_whose_key_was_undone_in_format_8_keeps_the_original_key_until_it_is_reviewed()
    {
        var test = await OpenTest.Create(fixture.Database, "kind: numeric\nanswer: 20", "How mny?");
        var original = (await test.GetItems(await test.Take("20", "0")))[0].ContentHash;
        var edited = (await test.Edit("How many?", "kind: numeric\nanswer: 30")).ContentHash;
        await test.Update(await test.ConfirmAll());
        await test.Take("30", "0");
        await using var db = fixture.Database.Context();
        await db.Corrections.Where(row => row.AssessmentId == test.Id).ExecuteDeleteAsync(Cancel);
        var query = db.Assessments.Where(row => row.Id == test.Id);
        var map = Format8Map.Of(await query.SingleAsync(Cancel));
        map = map with { Texts = [map.Texts[0] with { GradingHash = edited }] };
        await query.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.VersionMap, map.Serialize()), Cancel);

        await fixture.Database.RunUpgradeStep<Step09Corrections>();

        Assert.Equal(("2/2, 1/2", 1), (await test.GetScores(), (await FindReport(test)).Misscored));
        (await Apply(test, new CorrectionRequest(original, original))).Succeeded();
        Assert.Equal(("2/2, 2/2", 0), (await test.GetScores(), (await FindReport(test)).Misscored));
    }

    [Fact]
    public async Task A_first_model_answer_reaches_graders_without_an_update()
    {
        var test = await OpenTest.Create(fixture.Database, "kind: open", "How?");
        var candidate = await test.Take("\nBy votes");

        await test.Edit("How?\n\n## Model answer\n\nVotes.", "kind: open");

        Assert.Equal("Votes.", (await test.GetItems(candidate))[0].Solution.RightAnswer.Plain);
        Assert.Empty((await test.FindPending()).Edits);
    }

    private static async Task<ItemReport> FindReport(OpenTest test) =>
        (await test.GetOverview()).Statistics.Items.Single(item => item.Question.Id == test.First.Question);

    private Task<Result<Done>> Apply(OpenTest test, CorrectionRequest request) =>
        fixture.Database.Corrections.Apply(test.Team.Curator, test.Team.Id, test.Id, request, "Why", Cancel);

    /// <summary>In that format, the key of the original text also scored the answers to its later wordings.</summary>
    private async Task AcceptBothOptionsAsInFormat8(OpenTest test, string original)
    {
        await using var db = fixture.Database.Context();
        var query = db.Assessments.Where(row => row.Id == test.Id);
        var map = Format8Map.Of(await query.SingleAsync(Cancel));
        map = map with { Texts = [map.Texts[0] with { GradingHash = original, Places = [0, 1] }] };
        await query.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.VersionMap, map.Serialize()), Cancel);
        var entry = new CorrectionEntry(original, "Why", Guid.Empty) { Key = [0, 1] };
        await StoreCorrection(test, original, entry);
        Assert.Equal("2/2, 2/2", await test.GetScores());
    }

    private async Task StoreCorrection(OpenTest test, string original, CorrectionEntry entry)
    {
        await using var db = fixture.Database.Context();
        await db.Corrections.Where(row => row.AssessmentId == test.Id).ExecuteDeleteAsync(Cancel);
        db.Corrections.Add(new CorrectionRow
        {
            AssessmentId = test.Id,
            ContentHash = original,
            QuestionId = test.First.Question,
            CorrectedHash = entry.CorrectedHash,
            Entries = CorrectionEntry.Serialize([entry]).Replace("[{", """[{"Same":{},""", StringComparison.Ordinal),
        });
        await db.SaveChangesAsync(Cancel);
        await fixture.Database.RunUpgradeStep<Step09Corrections>();
    }

    private Task<OpenTest> Create() => OpenTest.Create(fixture.Database, body: Survives + LogIsCorrect);
}
