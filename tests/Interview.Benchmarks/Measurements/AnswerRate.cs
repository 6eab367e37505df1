using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Questions.Kinds.TrueFalse;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures answers per second. Each is validated and on disk before its writer continues.</summary>
internal static class AnswerRate
{
    private const int Sessions = 1280;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var bank = QuestionBank.Load(PublishedApps.Content);
        var quiz = bank.Quizzes.First(quiz => quiz.Questions.All(question => AnAnswer(question) is not null));
        await using var services = await AppServices.Create(apps.NewDatabase(), bank, cancel);
        foreach (var writers in new[] { 64, 256 })
        {
            yield return await Measure(services, quiz, writers, cancel);
        }

        foreach (var hosted in services.GetServices<IHostedService>())
        {
            await hosted.StopAsync(cancel);
        }
    }

    private static async Task<Figure> Measure(
        IServiceProvider services, Quiz quiz, int count, CancellationToken cancel)
    {
        var writers = new List<Writer>();
        for (var i = 0; i < count; i++)
        {
            writers.Add(await Writer.Start(services, quiz, Sessions / count, cancel));
        }

        // The first quarter is a warm-up.
        var warm = Sessions / count / 4;
        await Task.WhenAll(writers.Select(writer => writer.Answer(writer.Sessions[..warm], cancel)));
        var watch = Stopwatch.StartNew();
        var times = await Task.WhenAll(writers.Select(writer => writer.Answer(writer.Sessions[warm..], cancel)));
        var seconds = watch.Elapsed.TotalSeconds;
        var all = times.SelectMany(ofOne => ofOne).ToArray();
        var (rate, worst) = (all.Length / seconds, all.Quantile(1));
        return new Figure(
            $"durable answers, {count} writers, SQLite",
            $"{rate:N0} a second; p50 {all.Quantile(0.5):0.0} ms, p99 {all.Quantile(0.99):0.0} ms, worst "
            + $"{worst:0.0} ms");
    }

    /// <summary>A learner with many sessions to answer.</summary>
    private sealed record Writer(QuizSessions Quizzes, Quiz Quiz, Guid User, Guid[] Sessions)
    {
        public static async Task<Writer> Start(
            IServiceProvider services, Quiz quiz, int count, CancellationToken cancel)
        {
            var quizzes = services.GetRequiredService<QuizSessions>();
            var user = await services.GetRequiredService<VisitorAccounts>().Create(cancel);
            var sessions = await Task.WhenAll(Enumerable.Range(0, count).Select(_ =>
                quizzes.Start(user, quiz, QuizMode.Practice, asksConfidence: false, cancel)));
            return new Writer(quizzes, quiz, user, sessions);
        }

        /// <summary>Answers every question in the sessions, and returns each latency in milliseconds.</summary>
        public async Task<List<double>> Answer(IEnumerable<Guid> sessions, CancellationToken cancel)
        {
            var times = new List<double>();
            foreach (var session in sessions)
            {
                foreach (var (index, question) in Quiz.Questions.Index())
                {
                    var began = Stopwatch.GetTimestamp();
                    var result = await Quizzes.Answer(
                        new Submission(User, session, index, 1, AnAnswer(question)!, Confidence: null), cancel);
                    times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
                    if (result is Refusal refusal)
                    {
                        throw new NotMeasuredException($"An answer was not saved: {refusal.Message}");
                    }
                }
            }

            return times;
        }
    }

    /// <summary>Returns a valid answer, or null if one can't be generated for the question.</summary>
    private static string? AnAnswer(Question question) => question switch
    {
        SingleChoiceQuestion => "0",
        TrueFalseQuestion => "true",
        NumericQuestion => "1",
        _ => null,
    };
}
