using System.Collections.Immutable;
using Interview.Data.Hiring.Reports;
using Interview.Data.Tests.Databases;
using Interview.Questions.Kinds;

namespace Interview.Data.Tests.Hiring.Sets.Updating;

/// <summary>
/// A curator's random edits are split across several updates, and candidates answer between them. The expected scores
/// come from a ledger of what each candidate saw, which knows nothing of the app's versions or corrections.
/// </summary>
[Trait("Category", "Sampled")]
public sealed class RandomEditTests(SqliteWithoutBank fixture) : IClassFixture<SqliteWithoutBank>
{
    private const int Updates = 8;

    public static TheoryData<int> Seeds => [.. Sweep.Sample(Enumerable.Range(1, 40))];

    [Theory, MemberData(nameof(Seeds))]
    public async Task A_key_scores_only_answers_to_its_own_wording_and_to_those_confirmed_for_it(int seed)
    {
        var random = new Random(seed);
        var editor = new Editor(random);
        var test = await OpenTest.Create(fixture.Database, body: editor.Text.Body);
        await fixture.Database.TeamStore.RequireApproval(
            test.Team.Owner, test.Team.Id, isWanted: false, Learner.Cancel);
        var ledger = new List<Entry>();
        for (var update = 0; update < Updates; update++)
        {
            var current = (await test.FindCurrent()).Id;
            var started = new List<Entry>();
            for (var count = random.Next(3); count > 0; count--)
            {
                var attempt = await Attempt.Start(fixture.Database, (await test.Team.Invites(current)).Key);
                started.Add(new Entry(attempt, current, editor.Text, random.Next(editor.Text.Options.Length)));
            }

            // Some are still taking the test during the update.
            ledger.AddRange(started);
            var early = random.Next(started.Count + 1);
            await Finish(started.Take(early));
            await test.Draft(editor.Edit().Body, OpenTest.Choice);
            await Update(test, editor.Text, ledger.FindAll(entry => entry.Test == current), random);
            await Finish(started.Skip(early));

            foreach (var entry in ledger)
            {
                await Check(test, entry);
            }
        }
    }

    private static async Task Finish(IEnumerable<Entry> entries)
    {
        foreach (var entry in entries)
        {
            await entry.Attempt.Answers(0, $"{entry.Choice}");
            await entry.Attempt.Submits();
        }
    }

    /// <summary>Confirms some of the wordings that the app asks about, and enters the new key in the ledger.</summary>
    private static async Task Update(OpenTest test, Text text, List<Entry> entries, Random random)
    {
        var confirmed = (await test.Preview())!.EarlierTexts.Where(_ => random.Next(3) == 0).ToList();

        var update = await test.Update([.. confirmed.Select(OpenTest.Confirm)]);

        foreach (var entry in entries)
        {
            var shown = confirmed.Find(
                earlier => entry.Saw.HasWording(earlier.Asked.Prompt.Plain, earlier.Asked.Options));
            if (entry.Saw.HasWording(text.Prompt, text.Options))
            {
                Assert.False(update.IsSeparate);
                (entry.IsCorrect, entry.Key) = (entry.Chosen == text.Correct, text.Correct);
            }
            else if (shown is not null)
            {
                (entry.IsCorrect, entry.Key) = (FindCounterpart(shown, entry.Chosen) == text.Correct, text.Correct);
            }
        }
    }

    /// <summary>Reads what an option counts as from what the curator was shown.</summary>
    private static string FindCounterpart(EarlierText shown, string option) =>
        shown.Choice.Pairs.TryGetValue(shown.Asked.Options.IndexOf(option), out var index)
            ? shown.Corrected.Options[index]
            : option;

    private static async Task Check(OpenTest test, Entry entry)
    {
        var item = (await test.GetItems(entry.Attempt.Candidate))[0];
        var shown = Assert.IsAssignableFrom<ChoiceQuestion>(item.Question);
        Assert.Equal(entry.Saw.Prompt, shown.Prompt.Plain);
        Assert.Equal(entry.Saw.Options, shown.Options.Select(option => option.Text.Plain));
        Assert.Equal(entry.Chosen, shown.Describe(item.Response!).Plain);
        Assert.Equal((entry.Key, entry.IsCorrect ? 1 : 0), (item.CorrectAnswer.Plain, item.Score));
    }

    private sealed record Text(string Prompt, ImmutableArray<string> Options, string Correct)
    {
        public string Body => $"{Prompt}\n\n"
            + string.Concat(Options.Select(option => $"- [{(option == Correct ? 'x' : ' ')}] {option}\n"));

        public bool HasWording(string prompt, IEnumerable<string> options) =>
            Prompt == prompt && Options.ToHashSet(StringComparer.Ordinal).SetEquals(options);
    }

    private sealed record Entry(Attempt Attempt, Guid Test, Text Saw, int Choice)
    {
        public string Chosen => Saw.Options[Choice];

        public string Key { get; set; } = Saw.Correct;

        public bool IsCorrect { get; set; } = Saw.Options[Choice] == Saw.Correct;
    }

    /// <summary>It draws from only a few words, so wordings often go away and come back.</summary>
    private sealed class Editor(Random random)
    {
        private static readonly string[] Prompts = ["Which survives?", "Which survivs?", "Which is lost?"];
        private static readonly string[] Words = ["A cache", "A log", "A register", "A disk", "A lgo"];

        private readonly List<Text> _texts = [new(Prompts[0], [.. Words[..3]], Words[1])];

        public Text Text => _texts[^1];

        public Text Edit()
        {
            for (var count = random.Next(1, 3); count > 0; count--)
            {
                _texts.Add(MakeEdit(Text.Options[random.Next(Text.Options.Length)]));
            }

            return Text;
        }

        private Text MakeEdit(string option)
        {
            switch (random.Next(7))
            {
                case 0:
                    return Text with { Prompt = Prompts[random.Next(Prompts.Length)] };
                case 1:
                    var unused = Words.Except(Text.Options, StringComparer.Ordinal).ToList();
                    var word = unused[random.Next(unused.Count)];
                    var correct = Text.Correct == option ? word : Text.Correct;
                    return Text with { Options = Text.Options.Replace(option, word), Correct = correct };
                case 2:
                    return Text with { Options = Text.Options.Remove(option).Add(option) };
                case 3:
                    return _texts[random.Next(_texts.Count)];
                default:
                    return Text with { Correct = option };
            }
        }
    }
}
