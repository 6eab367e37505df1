using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;

namespace Interview.Benchmarks.Measurements;

/// <summary>The server's work for one learner's quiz, from its start page to its result.</summary>
internal static class WholeQuiz
{
    private const int Learners = 100;
    private const int Questions = 30;

    /// <summary>Together, the learners click as often as 500 who each click once a second.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    public static async Task<Figure> Measure(string name, AppProcess app, CancellationToken cancel)
    {
        var before = app.ProcessorTime;
        var quizzes = await Task.WhenAll(Enumerable.Range(0, Learners).Select(index => Take(app, index, cancel)));
        var work = (app.ProcessorTime - before) / Learners;
        return new Figure(
            name,
            $"{work.TotalMilliseconds:0} ms of CPU for {quizzes.Average(quiz => quiz.Clicks):0} clicks, "
            + $"{quizzes.Average(quiz => quiz.Events):0} events, "
            + $"and {quizzes.Average(quiz => quiz.Renders):N0} renders");
    }

    private static async Task<(int Clicks, int Events, int Renders)> Take(
        AppProcess app, int index, CancellationToken cancel)
    {
        await Task.Delay(Pause * index / Learners, cancel);
        using var visitor = new Visitor(app.Address);
        var page = await Walk.Quiz.Load(visitor, cancel);
        await using var circuit = await Circuit.Open(page, visitor, Walk.FirstEvent, cancel);
        using var tick = new PeriodicTimer(Pause);
        var clicks = 0;
        for (var finished = 0; finished < Questions; clicks++)
        {
            await tick.WaitForNextTickAsync(cancel);
            if (circuit.Screen.IsRevealed)
            {
                finished++;
            }

            if (Walk.Quiz.ChooseAct(circuit) is { } act)
            {
                await circuit.Send(act, cancel);
            }
        }

        // Only a finished session redirects to its result.
        var result = await visitor.Load(page.Address.AbsolutePath, cancel);
        if (result.Address == page.Address)
        {
            throw new NotMeasuredException("The quiz didn't end.");
        }

        return (clicks, circuit.EventCount, circuit.Screen.Renders);
    }
}
