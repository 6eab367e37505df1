using Interview.Data.Teams.Updates;
using Interview.Data.Tests.Databases;
using Interview.Questions.Kinds;

namespace Interview.Data.Tests.Teams.Updates;

/// <summary>
/// A curator edits a question at random, and updates its test between candidates. The test knows which option is which,
/// because each has a number that no edit changes. The app is never told that number.
/// </summary>
[Trait("Category", "Sampled")]
public sealed class RandomEditTests(SqliteWithoutBank fixture) : IClassFixture<SqliteWithoutBank>
{
    private const int Updates = 5;

    public static TheoryData<int> Seeds => [.. Sweep.Sample(Enumerable.Range(1, 40))];

    [Theory, MemberData(nameof(Seeds))]
    public async Task Every_record_shows_what_the_candidate_saw_and_chose_with_the_score_of_that_option(int seed)
    {
        var random = new Random(seed);
        var editor = new Editor(random);
        var test = await OpenTest.Create(fixture.Database, body: editor.Body);
        await fixture.Database.TeamStore.RequireApproval(
            test.Team.Owner, test.Team.Id, isWanted: false, Learner.Cancel);
        var records = new List<Record>();
        var keys = new Dictionary<Guid, int>();
        for (var update = 0; update <= Updates; update++)
        {
            var current = (await test.FindCurrent()).Id;
            var asked = editor.Options.ToList();
            keys[current] = editor.Correct;
            foreach (var _ in Enumerable.Range(0, 2))
            {
                var choice = random.Next(asked.Count);
                var candidate = await test.Take(await test.Team.Invites(current), $"{choice}", "0");
                records.Add(new Record(candidate, current, editor.Prompt, asked, asked[choice]));
            }

            foreach (var record in records)
            {
                await Check(test, record, keys[record.Test]);
            }

            await editor.MakeEdits(test);
            await Update(test, asked, editor.Options, confirms: random.Next(3) > 0);
        }
    }

    /// <summary>The curator either answers every question truthfully, or answers none.</summary>
    private static async Task Update(OpenTest test, List<Option> before, List<Option> after, bool confirms)
    {
        var confirmed =
            from edit in (await test.FindPending()).Edits
            from reworded in edit.Reworded
            let index = after.FindIndex(option => option.Number == before[reworded.Part.Index].Number)
            where confirms && index >= 0
            select new ConfirmedPart(edit.QuestionId!, reworded.Part.Index, index);
        var update = await test.Update(changesMeaning: false, [.. confirmed]);

        var hasSameOptions = before.Select(option => option.Number).ToHashSet()
            .SetEquals(after.Select(option => option.Number));
        if (confirms || !hasSameOptions)
        {
            Assert.Equal(hasSameOptions, !update.IsSeparate);
        }
    }

    private static async Task Check(OpenTest test, Record record, int correct)
    {
        var item = (await test.GetItems(record.Candidate))[0];
        var shown = Assert.IsAssignableFrom<ChoiceQuestion>(item.Question);
        Assert.Equal(record.Prompt, shown.Prompt.Plain);
        Assert.Equal(record.Options.Select(option => option.Text), shown.Options.Select(option => option.Text.Plain));
        Assert.Equal(record.Chosen.Text, shown.Describe(item.Response!).Plain);
        Assert.Equal(record.Chosen.Number == correct ? 1 : 0, item.Score);
    }

    private sealed record Record(Guid Candidate, Guid Test, string Prompt, List<Option> Options, Option Chosen);

    /// <summary>An option, with the ID that the question's form keeps. That's null until it has been loaded.</summary>
    private sealed record Option(int Number, string Text, string? Id);

    private sealed class Editor(Random random)
    {
        private int _texts = 3;

        public string Prompt { get; private set; } = "Which?";

        public List<Option> Options { get; } = [new(0, "Text 0", null), new(1, "Text 1", null), new(2, "Text 2", null)];

        /// <summary>The number of the correct option.</summary>
        public int Correct { get; private set; }

        public string Body => $"{Prompt}\n\n" + string.Concat(
            Options.Select(option => $"- [{(option.Number == Correct ? 'x' : ' ')}] {option.Text}\n"));

        /// <summary>Makes a few edits, each of which is saved by the form or as Markdown.</summary>
        public async Task MakeEdits(OpenTest test)
        {
            for (var count = random.Next(1, 4); count > 0; count--)
            {
                var stored = await test.FindItem();
                foreach (var (index, option) in Options.Index().ToList())
                {
                    Options[index] = option with { Id = stored.GetOptionId(option.Text) };
                }

                MakeEdit();
                var ids = Options.Select(option => option.Id ?? $"{Guid.NewGuid()}");
                var isMarkdown = random.Next(4) == 0;
                await test.Draft(Body, OpenTest.Choice, isMarkdown ? [] : [.. ids]);
            }
        }

        private void MakeEdit()
        {
            var index = random.Next(Options.Count);
            var option = Options[index];
            var text = $"Text {_texts}";
            _texts++;
            switch (random.Next(8))
            {
                case 0 or 1:
                    Options[index] = option with { Text = text };
                    break;
                case 2 or 3:
                    Correct = option.Number;
                    break;
                case 4:
                    // The same option is removed, and typed again at the end, in the same or in other words.
                    Options.RemoveAt(index);
                    Options.Add(new Option(option.Number, random.Next(2) == 0 ? option.Text : text, Id: null));
                    break;
                case 5:
                    // Another option takes its place.
                    Options.RemoveAt(index);
                    Options.Insert(random.Next(Options.Count + 1), new Option(_texts, text, Id: null));
                    Correct = Correct == option.Number ? _texts : Correct;
                    break;
                case 6:
                    // Two fields get each other's text.
                    var other = Options[0];
                    Options[0] = option with { Id = other.Id };
                    Options[index] = other with { Id = option.Id };
                    break;
                default:
                    Prompt = $"{text}?";
                    break;
            }
        }
    }
}
