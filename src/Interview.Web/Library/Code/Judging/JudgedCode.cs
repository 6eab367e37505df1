using System.Text.Json;
using Interview.Judge;
using Interview.Questions.Kinds.Code;
using Interview.Web.Shared.Scheduling;

namespace Interview.Web.Library.Code.Judging;

/// <summary>Code with its verdict.</summary>
/// <param name="Judgment">The judge's result.</param>
/// <param name="Mistake">The named mistake that fails in the same way, or null.</param>
public sealed record JudgedCode(string Code, Judgment Judgment, CodeMistake? Mistake = null)
{
    /// <summary>Describes the job of judging code for an exercise, or else a file with its own check.</summary>
    internal static Computation<JudgedCode> CreateComputation(CodeQuestion? exercise, string code) =>
        new(cancel => Judge(exercise, code, cancel))
        {
            CacheKey = (exercise?.Id, exercise?.ContentHash, code),

            // A null estimate keeps a judgment with an internal error out of the cache.
            EstimateBytes = judged => judged.Judgment.Fault is null
                ? sizeof(char) * (code.Length + JsonSerializer.Serialize(judged.Judgment).Length)
                : null,
        };

    private static JudgedCode Judge(CodeQuestion? exercise, string code, CancellationToken cancel)
    {
        if (exercise is null)
        {
            return new(code, CodeJudge.JudgeFile(code, cancel));
        }

        var judgment = exercise.Judge(code, cancel);
        return new(code, judgment, exercise.GetMistake(judgment, cancel));
    }
}
