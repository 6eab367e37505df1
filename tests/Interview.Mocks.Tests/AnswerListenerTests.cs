using Interview.Architecture.Tests;
using Interview.Mocks.Listening;
using Interview.Questions;
using Interview.Questions.Kinds.Open;

namespace Interview.Mocks.Tests;

public sealed class AnswerListenerTests
{
    private static QuestionBank Bank => ShippedContent.Bank;

    [Fact]
    [Trait("Category", "Sampled")]
    public void Every_model_sentence_makes_its_point() => Repository.AssertNone(
        from mock in Sweep.Sample(Bank.Mocks)
        from point in Bank.Scripts.GetScript(mock).Points
        where point is { Model: not null, Curveballs: null }
            && !new AnswerListener(Bank, point.Model).Suggest(mock, point.Stage)[point.Number].IsHeard
        select $"{mock.Slug}: {point.Model}");

    [Fact]
    public void The_model_answers_of_open_questions_make_nearly_all_their_points() =>
        Assert.InRange(MeasureRecall(Bank.Questions), 0.95, 1);

    [Fact]
    [Trait("Category", "Sampled")]
    public void The_worked_designs_make_nearly_all_their_points() =>
        Assert.InRange(MeasureRecall(Sweep.Sample(Bank.MockQuestions)), 0.9, 1);

    [Theory, MemberData(nameof(CandidateNotes.All), MemberType = typeof(CandidateNotes))]
    public void Notes_suggest_the_points_that_they_cover_and_few_others(string slug, string notes, string[] covered)
    {
        var mock = Bank.Mocks.Single(known => known.Slug == slug);
        var listener = new AnswerListener(Bank, notes);

        var heard = mock.Stages.SelectMany((stage, index) => stage.Rubric.Zip(listener.Suggest(mock, index)))
            .Where(point => point.Second.IsHeard)
            .Select(point => point.First.Plain)
            .ToList();

        Assert.Empty(covered.Except(heard));
        Assert.True(heard.Count <= covered.Length * 1.3, string.Join(' ', heard.Except(covered)));
    }

    [Theory]
    [InlineData("I'd throttle the bulk senders.", "5")]
    [InlineData("I wouldn't throttle the bulk senders.", "")]
    [InlineData("priority, TTL, bottleneck, surplus, backpressure", "")]
    [InlineData("", "")]
    public void A_term_of_an_open_question_counts_unless_it_is_negated_or_listed(string answer, string points)
    {
        var question = (OpenQuestion)Bank.Find("messaging/explain-a-growing-backlog")!;

        Assert.Equal(points, new AnswerListener(Bank, answer).FormatHeardPoints(question));
    }

    private static double MeasureRecall(IEnumerable<Question> questions) => questions.OfType<OpenQuestion>()
        .SelectMany(question => new AnswerListener(Bank, question.ModelAnswer.Plain).Suggest(question))
        .Average(suggestion => suggestion.IsHeard ? 1 : 0);
}
