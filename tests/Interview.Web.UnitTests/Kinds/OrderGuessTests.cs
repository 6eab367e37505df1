using Interview.Architecture.Tests;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Order;

namespace Interview.Web.UnitTests.Kinds;

public sealed class OrderGuessTests
{
    [Fact]
    public void The_chance_of_a_guess_is_the_share_of_all_orders_that_are_right() => Assert.All(
        ShippedContent.Bank.Questions.OfType<OrderQuestion>().Where(question => question.Steps.Length <= 5),
        question => Assert.Equal(
            ListOrders([.. Enumerable.Range(1, question.Steps.Length)])
                .Average(order => Math.Floor(question.GradeAnswer(string.Join(',', order)).Score)),
            QuestionKinds.Get(question).ComputeGuessChance(question),
            precision: 9));

    private static IEnumerable<IEnumerable<int>> ListOrders(int[] indexes) => indexes.Length == 0
        ? [[]]
        : indexes.SelectMany(first => ListOrders([.. indexes.Except([first])]), (first, rest) => rest.Prepend(first));
}
