using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using Interview.Judge;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Code;

/// <summary>A coding exercise whose Python answer must pass under every interleaving that's checked.</summary>
/// <remarks>
/// The canonical response is the code with line feeds, and one at its end. Judging takes up to a few seconds, so
/// callers with a database judge first, outside any transaction, and store the verdict.
/// </remarks>
public sealed record CodeQuestion : Question
{
    private readonly ConcurrentDictionary<CodeMistake, Judgment> _judgmentsByMistake = [];

    [SetsRequiredMembers]
    internal CodeQuestion(QuestionHead head, string start, Exercise exercise)
        : base(head)
    {
        Start = start;
        Exercise = exercise;
    }

    /// <inheritdoc/>
    public override string Kind => CodeKind.KindName;

    /// <summary>The last part of the id, such as <c>blocking-queue</c>.</summary>
    public string Name => Id[(Id.LastIndexOf('/') + 1)..];

    /// <summary>The expected time in an interview, in minutes.</summary>
    public int Minutes { get; internal init; }

    /// <summary>The code that the editor starts with.</summary>
    public string Start { get; }

    /// <summary>The check, and the names that the code isn't allowed to use.</summary>
    public Exercise Exercise { get; }

    /// <summary>The solutions, at least one; the first is the model.</summary>
    public ImmutableArray<CodeSolution> Solutions { get; internal init; } = [];

    /// <summary>The named mistakes.</summary>
    public ImmutableArray<CodeMistake> Mistakes { get; internal init; } = [];

    /// <summary>What to say about the solution in an interview, or null.</summary>
    public RichText? Say { get; internal init; }

    /// <summary>The follow-up question, or null.</summary>
    public CodeFollowUp? FollowUp { get; internal init; }

    /// <inheritdoc/>
    public override RichText RightAnswer => Listing(Solutions[0].Code);

    /// <summary>The mutants of the model solution that are correct, each with the reason.</summary>
    internal ImmutableArray<string> EquivalentMutants { get; init; } = [];

    /// <summary>The lines of the opening fences of the starter code and the check.</summary>
    internal (int Start, int Check) Lines { get; init; }

    /// <summary>Returns 1 if the code passes, 0 if it fails, or null if the verdict is unknown.</summary>
    public static double? GetScore(Verdict verdict) => verdict switch
    {
        Verdict.Holds => 1,
        Verdict.Unknown => null,
        _ => 0,
    };

    /// <summary>Judges code against the check.</summary>
    /// <param name="code">Any text.</param>
    /// <exception cref="OperationCanceledException">It was canceled.</exception>
    public Judgment Judge(string code, CancellationToken cancel = default) => CodeJudge.Judge(code, Exercise, cancel);

    /// <summary>Returns the named mistake that fails in the same way, or null unless exactly one does.</summary>
    /// <remarks>Mistakes are judged the first time that they're needed, so this can take as long as judging.</remarks>
    /// <param name="judgment">What <see cref="Judge"/> said about some code.</param>
    /// <exception cref="OperationCanceledException">It was canceled.</exception>
    public CodeMistake? GetMistake(Judgment judgment, CancellationToken cancel = default)
    {
        var matches = Mistakes
            .Where(mistake => mistake.Verdict == judgment.Verdict)
            .Where(mistake => JudgeMistake(mistake, cancel).FailsLike(judgment))
            .ToList();
        return matches.Count == 1 ? matches[0] : null;
    }

    /// <summary>
    /// Judges the solutions, mistakes, and starter code, and returns an error per unexpected verdict.
    /// </summary>
    /// <exception cref="OperationCanceledException">It was canceled.</exception>
    public ImmutableArray<Fault> Prove(CancellationToken cancel = default) =>
        Fault.InOrder(ExerciseProof.FindFaults(this, cancel));

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        // Not ReplaceLineEndings: to Python, a form feed or a line separator in a string ends no line.
        var code = submitted
            .Replace("\r\n", "\n", StringComparison.Ordinal)
            .Replace('\r', '\n')
            .Replace("\0", "", StringComparison.Ordinal)
            .TrimEnd();
        return code.Length switch
        {
            0 => new ResponseReading(Response: null, "Write your code first."),
            > CodeJudge.MaxBytes => new(Response: null, "The code is longer than 20,480 characters. Shorten it."),
            _ => new ResponseReading(code + "\n", Problem: null),
        };
    }

    /// <inheritdoc/>
    /// <remarks>It judges the code, which takes up to a few seconds.</remarks>
    public override Grade GradeAnswer(string response)
    {
        RequireCanonical(response);
        var judgment = Judge(response);
        var score = judgment.IsUnsupported ? null : GetScore(judgment.Verdict);
        var grade = Grade.Of(score ?? 0, judgment.Message) with { IsUndecided = score is null };
        var mistake = GetMistake(judgment);
        if (mistake is null)
        {
            return grade;
        }

        return grade with { Remarks = [new Remark(RichText.Of(mistake.Title), Misconception: null, mistake.Text)] };
    }

    /// <inheritdoc/>
    public override RichText Describe(string response)
    {
        RequireCanonical(response);
        return Listing(response);
    }

    /// <inheritdoc/>
    public bool Equals(CodeQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    private Judgment JudgeMistake(CodeMistake mistake, CancellationToken cancel) =>
        _judgmentsByMistake.GetOrAdd(mistake, named => Judge(named.Code, cancel));

    private static RichText Listing(string code) =>
        new($"<pre><code class=\"language-python\">{WebUtility.HtmlEncode(code)}</code></pre>", code);
}
