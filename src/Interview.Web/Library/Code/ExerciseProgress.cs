using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Data.Code;
using Interview.Questions;
using Interview.Questions.Kinds.Code;

namespace Interview.Web.Library.Code;

/// <summary>The exercises from easy to hard, with a learner's progress.</summary>
internal sealed partial class ExerciseProgress(
    QuestionBank bank, IReadOnlyDictionary<string, ExerciseStatus> statuses)
{
    public ImmutableArray<CodeQuestion> All { get; } =
    [
        .. bank.Exercises.OrderBy(exercise => (exercise.Level, IsDistributed(exercise), exercise.Minutes))
            .ThenBy(exercise => exercise.Name, StringComparer.Ordinal),
    ];

    /// <summary>Loads a visitor's progress. A visitor without an ID has attempted nothing.</summary>
    public static async Task<ExerciseProgress> Load(QuestionBank bank, CodeAttempts attempts, Guid? user)
    {
        if (user is not { } id)
        {
            return new(bank, ImmutableDictionary<string, ExerciseStatus>.Empty);
        }

        return new(bank, await attempts.GetStatuses(id));
    }

    /// <summary>Whether it's about processes that share only services, rather than threads that share memory.</summary>
    public static bool IsDistributed(CodeQuestion exercise) =>
        exercise.Exercise.Check.Contains("Process(", StringComparison.Ordinal);

    /// <summary>Gets the check's description of what it tests, or null.</summary>
    public static string? FindCheckDescription(CodeQuestion exercise)
    {
        var docstring = DocstringRegex().Match(exercise.Exercise.Check);
        return docstring.Success ? docstring.Groups["text"].Value : null;
    }

    /// <summary>The first paragraph of the task, which sets the scene.</summary>
    public static string GetIntroHtml(CodeQuestion exercise) => exercise.Prompt.Html.Split("</p>")[0] + "</p>";

    public ExerciseStatus? FindStatus(CodeQuestion exercise) => statuses.GetValueOrDefault(exercise.Id);

    public bool IsSolved(CodeQuestion exercise) => FindStatus(exercise)?.IsSolved == true;

    /// <summary>Finds the next unsolved exercise, wrapping around. Returns null if there is none.</summary>
    public CodeQuestion? FindNextUnsolved(CodeQuestion exercise)
    {
        var index = All.IndexOf(exercise);
        return All.Skip(index + 1).Concat(All.Take(index)).FirstOrDefault(other => !IsSolved(other));
    }

    [GeneratedRegex(
        """^def check\(\):\s*"{3}(?<text>.+?)"{3}""",
        RegexOptions.Multiline | RegexOptions.Singleline,
        matchTimeoutMilliseconds: 1000)]
    private static partial Regex DocstringRegex();
}
