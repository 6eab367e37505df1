using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Interview.Benchmarks.Circuits;

namespace Interview.EndToEnd.Tests.Cluster;

/// <summary>
/// A simulated user who takes exams in a loop, at one answer per second. On disconnect, it reloads the page and
/// continues, as the page's script does.
/// </summary>
/// <param name="from">The source IP address, such as 127.0.0.2.</param>
internal sealed partial class Learner(Uri site, IPAddress from) : IDisposable
{
    private const int Questions = 30;
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly Visitor _visitor = new(site, from);
    private TaskCompletionSource _nextSave = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Picks the first option.</summary>
    public static Act Pick { get; } = new("onchange", Details: """{"value":"1"}""");

    /// <summary>The session and zero-based position of each answer that was acknowledged as saved.</summary>
    public ConcurrentBag<(Guid Session, int Index)> Saved { get; } = [];

    /// <summary>The answers that were still unacknowledged when the connection closed.</summary>
    public ConcurrentBag<(Guid Session, int Index)> Unacknowledged { get; } = [];

    /// <summary>A task that completes when the next answer is acknowledged.</summary>
    public Task NextSave => _nextSave.Task;

    /// <summary>Takes exams until it is stopped.</summary>
    public async Task Learn(CancellationToken stop)
    {
        var page = await _visitor.StartQuiz("exam", stop);
        while (true)
        {
            try
            {
                await FinishExam(page, stop);
                page = await _visitor.StartQuiz("exam", stop);
            }
            catch (LostConnectionException)
            {
                page = await Reload(page, stop);
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _visitor.Dispose();

    private async Task FinishExam(LivePage page, CancellationToken stop)
    {
        var session = Guid.Parse(page.Address.Segments[^1]);
        var first = int.Parse(Heading.Match(page.Html).Groups["number"].Value, CultureInfo.InvariantCulture) - 1;
        await using var circuit = await Circuit.Open(page, _visitor, "onchange", stop);
        using var tick = new PeriodicTimer(Second);
        for (var index = first; index < Questions; index++)
        {
            await Answer(circuit, (session, index), stop);
            await circuit.Send(new Act("onsubmit"), stop);
            await await Task.WhenAny(tick.WaitForNextTickAsync(stop).AsTask(), circuit.Ended);
        }
    }

    private async Task Answer(Circuit circuit, (Guid Session, int Index) question, CancellationToken stop)
    {
        try
        {
            var texts = await circuit.Send(Pick, stop);
            Assert.Contains("Saved.", texts, StringComparer.Ordinal);
        }
        catch (LostConnectionException)
        {
            Unacknowledged.Add(question);
            throw;
        }

        Saved.Add(question);
        Interlocked.Exchange(ref _nextSave, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
    }

    private async Task<LivePage> Reload(LivePage page, CancellationToken stop)
    {
        using var tick = new PeriodicTimer(Second);
        HttpStatusCode status;
        do
        {
            await tick.WaitForNextTickAsync(stop);
            using var answer = await _visitor.Client.GetAsync("/healthz/ready", stop);
            status = answer.StatusCode;
        }
        while (status != HttpStatusCode.OK);

        return await _visitor.Load(page.Address.AbsolutePath, stop);
    }

    [GeneratedRegex("Question (?<number>[0-9]+) of", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Heading { get; }
}
