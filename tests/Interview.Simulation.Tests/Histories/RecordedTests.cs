using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Clusters;
using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;
using Outcome = Interview.Simulation.Histories.Outcome;

namespace Interview.Simulation.Tests.Histories;

public sealed class RecordedTests
{
    /// <summary>The code of a read; every other code is the value to write.</summary>
    private const long Get = -1;

    [Fact]
    public void A_timed_run_gives_its_calls_returns_and_answers()
    {
        var history = Recorded.Of(
            [
                new RecordedOperation(2, 5, 0, 0, 30),
                new RecordedOperation(3, Get, 10, 5, 20),
                new RecordedOperation(2, 6, 40, null, null),
            ],
            Request,
            Answer);

        Assert.Equal(
            "c2 0..30 write x 5\nc3 10..20 read x -> 5\nc2 40.. write x 6\n",
            HistoryText.Write(history));
    }

    [Fact]
    public void A_run_without_time_keeps_what_was_complete_when()
    {
        var stale = ClientHistory.Empty(2).Invoke(0, 5).Return(0, 0).Invoke(1, Get).Return(1, 0);
        var concurrent = ClientHistory.Empty(2).Invoke(0, 5).Invoke(1, Get).Return(0, 0).Return(1, 0);
        var open = ClientHistory.Empty(2).Invoke(0, 5).Invoke(1, Get).Return(1, 5);

        Assert.Equal(Outcome.Illegal, Check(stale));
        Assert.Equal(Outcome.Legal, Check(concurrent));
        Assert.Equal(Outcome.Legal, Check(open));
    }

    /// <summary>The clients' recorded history gets the same verdict as the run's real-time order.</summary>
    [Fact]
    public void Nothing_is_lost_that_decides_whether_a_run_is_linearizable()
    {
        var steps = Gen.Zip(Gen.Choose(0, 2), Gen.Elements(Get, 1L, 2L)).ArrayOf(9);
        Prop.ForAll(steps.ToArbitrary(), script =>
        {
            var recorded = ClientHistory.Empty(3);
            var lines = new List<(int Client, long Asked, int Call, int? End, long Answer)>();
            foreach (var (now, (client, value)) in script.Index())
            {
                if (recorded.IsWaiting(client))
                {
                    var answer = Math.Max(0, value);
                    recorded = recorded.Return(client, answer);
                    var open = lines.FindIndex(line => line.Client == client && line.End is null);
                    lines[open] = lines[open] with { End = now, Answer = answer };
                }
                else
                {
                    recorded = recorded.Invoke(client, value);
                    lines.Add((client, value, now, null, 0));
                }
            }

            Operation<Request, string>[] real =
            [
                .. lines.Select(line => line.End is { } end
                    ? Operation.Returned(
                        $"c{line.Client}", line.Call, end, Request(line.Asked), Answer(line.Asked, line.Answer))
                    : Operation.Unknown<Request, string>($"c{line.Client}", line.Call, Request(line.Asked))),
            ];
            return Check(recorded) == Checker.Linearizable(new RegisterModel(), real).Outcome;
        }).Check(Config.QuickThrowOnFailure.WithMaxTest(1000).WithReplay(7, 1));
    }

    private static Outcome Check(ClientHistory history) =>
        Checker.Linearizable(new RegisterModel(), Recorded.Of(history.OnOneLine(), Request, Answer)).Outcome;

    private static Request Request(long code) => code == Get
        ? Interview.Simulation.Histories.Request.Read("x")
        : Interview.Simulation.Histories.Request.Write("x", $"{code}");

    private static string Answer(long code, long result) =>
        code == Get ? $"{result}" : Interview.Simulation.Histories.Request.Done;
}
