using Interview.Data.Mocks;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;

namespace Interview.Data.Tests.Mocks;

public abstract class PaperTests(Database database)
{
    [Theory]
    [InlineData(MockDocument.Notes, MockRole.Candidate, MockRole.Interviewer)]
    [InlineData(MockDocument.Sizing, MockRole.Candidate, MockRole.Interviewer)]
    [InlineData(MockDocument.Board, MockRole.Candidate, MockRole.Interviewer)]
    [InlineData(MockDocument.Private, MockRole.Interviewer, MockRole.Candidate)]
    public async Task A_paper_belongs_to_one_of_the_two(MockDocument paper, MockRole owner, MockRole other)
    {
        var state = await Round.WithPartner(database);

        Assert.Equal("Mine", (await state.Write(owner, paper, "Mine")).Succeeded().Text);
        Assert.IsType<MockRefusal.WrongRole>((await state.Write(other, paper, "Not mine")).Refusal);

        Assert.Equal("Mine", (await state.PapersOf(owner))[paper].Text);
    }

    [Fact]
    public async Task A_change_of_an_old_text_overwrites_nothing()
    {
        var state = await Round.Alone(database);
        var first = await Notes(state, "A cache", basedOn: 0);
        var second = await Notes(state, "A cache and a queue", first.Number);

        var late = await Notes(state, "A cache and a log", first.Number);

        Assert.Equal(second, late);
        Assert.Equal(second, (await state.PapersOf(MockRole.Candidate))[MockDocument.Notes]);
        Assert.Equal("A cache and a log", (await Notes(state, "A cache and a log", second.Number)).Text);
    }

    [Fact]
    public async Task The_same_text_twice_is_one_change()
    {
        var state = await Round.Alone(database);
        var first = await Notes(state, "A cache", basedOn: 0);

        Assert.Equal(first, await Notes(state, "A cache", basedOn: 0));
        Assert.Equal(first, await Notes(state, "A cache", basedOn: null));
    }

    [Fact]
    public async Task A_text_that_is_too_long_is_refused_and_the_earlier_one_stays()
    {
        var state = await Round.Alone(database);
        var longest = new string('x', MockDocuments.MaxLength);
        await Notes(state, longest, basedOn: 0);

        Assert.IsType<MockRefusal.DocumentTooLong>(
            (await state.Write(MockRole.Candidate, MockDocument.Notes, longest + "x")).Refusal);

        Assert.Equal(longest, (await state.PapersOf(MockRole.Candidate))[MockDocument.Notes].Text);
    }

    [Fact]
    public async Task Who_has_read_as_far_as_a_number_gets_what_came_later()
    {
        var state = await Round.Alone(database);
        var notes = await Notes(state, "A cache", basedOn: 0);
        await state.Write(MockRole.Candidate, MockDocument.Sizing, "6M / day");

        var later = await database.MockDocuments.Load(
            await state.SeenBy(MockRole.Candidate), notes.Number, Learner.Cancel);

        Assert.Equal(MockDocument.Sizing, Assert.Single(later).Key);
    }

    [Fact]
    public async Task Of_thirty_changes_at_once_none_is_lost_and_their_numbers_follow_each_other()
    {
        const int Each = 15;
        var state = await Round.WithPartner(database);
        await state.Clock(MockEventKind.Started);
        var start = (await state.SeenBy(MockRole.Candidate)).Events[^1].Number;

        var written = Task.WhenAll(Enumerable.Range(0, Each).Select(
            turn => state.Write(MockRole.Candidate, MockDocument.Notes, $"Text {turn}")));
        var said = await Task.WhenAll(Enumerable.Range(0, Each).Select(
            turn => state.AddEvent((MockRole)(turn % 2), MockEventKind.Said, $"Word {turn}")));

        Assert.All(said, outcome => outcome.Succeeded());
        var words = (await state.SeenBy(MockRole.Candidate)).Events.OfType<MessageSent>().ToList();
        Assert.Equal(Each, words.Select(word => word.Text).Distinct(StringComparer.Ordinal).Count());
        var numbers = (await written).Select(paper => paper.Succeeded().Number)
            .Concat(words.Select(word => word.Number));
        Assert.Equal(Enumerable.Range(start + 1, 2 * Each), numbers.Order());
    }

    private static async Task<DocumentText> Notes(Round state, string text, int? basedOn) =>
        (await state.Write(MockRole.Candidate, MockDocument.Notes, text, basedOn)).Succeeded();
}

public sealed class PapersOnSqlite(SqliteDatabase database) : PaperTests(database), IClassFixture<SqliteDatabase>;

public sealed class PapersOnPostgreSql(PostgreSqlDatabase database)
    : PaperTests(database), IClassFixture<PostgreSqlDatabase>;
