using Interview.Judge;
using Interview.Questions.Kinds.Code;
using Interview.Web.Library.Code.Judging;
using Interview.Web.Shared.Scheduling;

namespace Interview.Web.Library.Answering.Exercises;

/// <summary>Computes a report's runs one at a time, because its reader has only a few slots in the queue.</summary>
internal sealed class CodeRunReplayer(ComputationScheduler scheduler) : IDisposable
{
    private readonly SemaphoreSlim _lock = new(1);

    /// <summary>Judges submitted code again. Returns null if the judge is busy.</summary>
    public async Task<Judgment?> Replay(CodeQuestion exercise, string code, HttpContext request)
    {
        var cancel = request.RequestAborted;
        await _lock.WaitAsync(cancel);
        try
        {
            var computation = JudgedCode.CreateComputation(exercise, code);
            return (await scheduler.TryRun(Requester.From(request), computation, cancel)).Result?.Judgment;
        }
        finally
        {
            _lock.Release();
        }
    }

    public void Dispose() => _lock.Dispose();
}
