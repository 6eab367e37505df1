using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;

namespace Interview.Simulation.Tests.Histories;

public sealed class LinearizableTests
{
    /// <summary>The first three are the register cases in the tests of A. Athalye's Porcupine.</summary>
    [Theory]
    [InlineData("A 0..100 write x 100; B 25..75 read x -> 100; C 30..60 read x -> 0", Outcome.Legal)]
    [InlineData("A 0..100 write x 200; B 10..30 read x -> 200; C 40..90 read x -> 0", Outcome.Illegal)]
    [InlineData("A 30..30 read x -> 0; B 30..30 read x -> 0", Outcome.Legal)]
    [InlineData("A 0..9 write x 1; B 10..20 read x -> 0", Outcome.Illegal)]
    [InlineData("A 0..10 write x 1; B 10..20 read x -> 0", Outcome.Legal)] // at equal times a call comes first
    [InlineData("A 0.. write x 1; B 10..20 read x -> 0; B 30..40 read x -> 1", Outcome.Legal)]
    [InlineData("A 0.. write x 1; B 10..20 read x -> 1; B 30..40 read x -> 0", Outcome.Illegal)]
    [InlineData("A 0..5 write x 1 failed; B 10..20 read x -> 1", Outcome.Illegal)]
    [InlineData("A 0..5 read x failed; B 10..20 read x -> 0", Outcome.Legal)]
    [InlineData("A 0..5 cas x 0 1 -> yes; B 0..5 cas x 0 2 -> yes", Outcome.Illegal)]
    [InlineData("A 0..5 cas x 0 1 -> yes; B 0..5 cas x 0 2 -> no", Outcome.Legal)]
    public void A_register_is_legal_when_some_order_within_real_time_explains_it(string history, Outcome outcome) =>
        Assert.Equal(outcome, Checker.Linearizable(new RegisterModel(), HistoryText.Read(history)).Outcome);

    [Theory]
    [InlineData("A 0..1 enqueue q 1; A 2..3 enqueue q 2; B 4..5 dequeue q -> 1; B 6..7 dequeue q -> 2", Outcome.Legal)]
    [InlineData("A 0..1 enqueue q 1; A 2..3 enqueue q 2; B 4..5 dequeue q -> 2", Outcome.Illegal)]
    [InlineData("A 0..5 enqueue q 1; B 0..5 enqueue q 2; C 6..7 dequeue q -> 2", Outcome.Legal)]
    [InlineData("A 0..1 enqueue q 1; B 2..3 dequeue q -> empty", Outcome.Illegal)]
    [InlineData("A 0..1 enqueue q 1; B 2..9 dequeue q -> 1; C 2..9 dequeue q -> 1", Outcome.Illegal)]
    public void A_queue_hands_out_each_value_once_and_in_order(string history, Outcome outcome) =>
        Assert.Equal(outcome, Checker.Linearizable(new QueueModel(), HistoryText.Read(history)).Outcome);

    [Theory]
    [InlineData("A 0..9 add c 2; B 0..9 add c 3; C 0..9 read c -> 3; C 10..11 read c -> 5", Outcome.Legal)]
    [InlineData("A 0..9 add c 2; B 0..9 add c 3; C 10..11 read c -> 3", Outcome.Illegal)]
    [InlineData("A 0.. add c 2; B 0..9 add c 3; C 10..11 read c -> 3", Outcome.Legal)]
    public void A_counter_loses_no_addition(string history, Outcome outcome) =>
        Assert.Equal(outcome, Checker.Linearizable(new CounterModel(), HistoryText.Read(history)).Outcome);

    [Theory]
    [InlineData("A 0..9 append l 1; B 0..9 append l 2; C 10..11 read l -> [2 1]", Outcome.Legal)]
    [InlineData("A 0..9 append l 1; B 0..9 append l 2; C 10..11 read l -> [1]", Outcome.Illegal)]
    public void A_list_shows_every_append(string history, Outcome outcome) =>
        Assert.Equal(outcome, Checker.Linearizable(new ListModel(), HistoryText.Read(history)).Outcome);

    [Fact]
    public void The_verdict_names_an_order_or_where_every_order_gets_stuck()
    {
        var legal = Checker.Linearizable(
            new RegisterModel(),
            HistoryText.Read("A 0..100 write x 100; B 25..75 read x -> 100; C 30..60 read x -> 0; D 5.. write x 9"));
        var illegal = Checker.Linearizable(
            new RegisterModel(),
            HistoryText.Read("A 0..100 write x 200; B 10..30 read x -> 200; C 40..90 read x -> 0"));

        Assert.Equal([2, 0, 1], legal.Order);
        Assert.Equal([0, 1], illegal.LongestPrefix);
        Assert.Equal(2, illegal.BlockingOperation);
    }

    [Fact]
    public void An_order_over_several_objects_respects_real_time_too()
    {
        var history = HistoryText.Read(
            "A 0..30 write x 1; B 5..10 write y 1; C 11..12 read x -> 0; C 13..14 read y -> 1; D 40..50 read x -> 1");

        var result = Checker.LinearizableByKey(new RegisterModel(), history);

        Assert.Equal(Outcome.Legal, result.Outcome);
        Assert.Equal(Enumerable.Range(0, 5), result.Order.Order());
        var placed = result.Order.Select(value => history[value]).ToArray();
        Assert.DoesNotContain(
            placed.Index(), later => placed[..later.Index].Any(earlier => earlier.Call > later.Item.Return));
    }

    [Fact]
    public void A_budget_that_ends_gives_no_verdict_but_the_number_of_states()
    {
        var history = HistoryText.Read(string.Join(
            '\n', Enumerable.Range(1, 12).Select(i => $"C{i} 0..9 add c {i}").Append("R 0..9 read c -> 1000")));

        var result = Checker.Linearizable(new CounterModel(), history, maxStates: 500);

        Assert.Equal(Outcome.Unknown, result.Outcome);
        Assert.Equal(500, result.States);
        Assert.Throws<ArgumentOutOfRangeException>(
            () => Checker.Linearizable(new CounterModel(), history, maxStates: 0));
        Assert.Throws<OperationCanceledException>(
            () => Consistency.Linearizable(new CounterModel(), history, cancel: new CancellationToken(canceled: true)));
    }

    [Fact]
    public void A_request_that_is_none_of_the_object_is_refused()
    {
        var fault = Assert.Throws<ArgumentOutOfRangeException>(
            () => Checker.Linearizable(new RegisterModel(), HistoryText.Read("A 0..1 enqueue x 1")));

        Assert.Contains("Must be an operation that a register supports: read, write, cas.", fault.Message);
        Assert.Contains("enqueue x 1", fault.Message);
    }
}
