using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Prompts;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Questions;
using Interview.Questions.Scripts;

namespace Interview.Cli.Hearing;

/// <summary>A row of a table of answers: the prompt that a mock would send for it, and the marks to expect.</summary>
/// <param name="Fix">The fix that may be preselected, or null if none may.</param>
internal sealed record LabeledAnswer(int Line, AnswerPrompt Prompt, ImmutableArray<CheckMark> Expected, string? Fix)
{
    /// <summary>Whether the table says which fix may be preselected.</summary>
    public bool JudgesFix { get; private init; }

    /// <summary>Reads a table with the columns mock, question, answer, and expected.</summary>
    /// <exception cref="FormatException">It can't be read; the message names the line and the cause.</exception>
    public static List<LabeledAnswer> ReadTable(QuestionBank bank, string path) =>
        SavedTable.Read(path, ["mock", "question", "answer", "expected"], optional: ["checks", "run"])
            .ConvertAll(row => Parse(bank, row, $"{path}:{row.Line}"));

    private static LabeledAnswer Parse(QuestionBank bank, TableRow row, string location)
    {
        var prompt = CreatePrompt(bank, row, location);
        if (row.Cells.TryGetValue("checks", out var checks))
        {
            prompt = prompt with { Checks = [.. Split(checks)] };
        }

        var expected = Split(row.Cells["expected"]).Select(mark => ParseMark(mark, location)).ToImmutableArray();
        if (expected.Length != prompt.Checks.Length)
        {
            throw new FormatException(
                $"{location}: The question has {prompt.Checks.Length} checks, but \"expected\" has {expected.Length}.");
        }

        var run = row.Cells.GetValueOrDefault("run", "-");
        var fix = prompt.Fixes.FirstOrDefault(text => HasSameWords(text, run));
        return run == "-" || fix is not null
            ? new(row.Line, prompt, expected, fix) { JudgesFix = row.Cells.ContainsKey("run") }
            : throw new FormatException($"{location}: The question's drill has no fix \"{run}\". For none, write -.");
    }

    private static AnswerPrompt CreatePrompt(QuestionBank bank, TableRow row, string location)
    {
        var slug = row.Cells["mock"];
        var question = row.Cells["question"];
        var mock = bank.Mocks.FirstOrDefault(mock => mock.Slug.Equals(slug, StringComparison.OrdinalIgnoreCase))
            ?? throw new FormatException($"{location}: There is no mock \"{slug}\".");
        var session = new MockSession(
            Guid.Empty,
            mock.Slug,
            InterviewLevel.Senior,
            mock.Minutes,
            MockRole.Candidate,
            InviteKey: null,
            HasPartner: false,
            ScheduledFor: null,
            CreatedAt: default,
            ShareKey: null,
            Events: []);
        return StepPrompt.ForQuestion(
            MockState.Of(bank, session)!, ask => HasSameWords(ask, question), row.Cells["answer"])
            ?? throw new FormatException($"{location}: The mock doesn't ask \"{question}\". Write it as Defend does.");
    }

    private static bool HasSameWords(string first, string second) =>
        Stems.SplitWords(first).SequenceEqual(Stems.SplitWords(second));

    private static string[] Split(string cell) => cell.Split('|', StringSplitOptions.TrimEntries);

    private static CheckMark ParseMark(string text, string location) => text.ToLowerInvariant() switch
    {
        "said" => CheckMark.Said,
        "another way" => CheckMark.AnotherWay,
        "missing" => CheckMark.Missing,
        "wrong" => CheckMark.Wrong,
        _ => throw new FormatException($"{location}: A mark is said, another way, missing, or wrong, not \"{text}\"."),
    };
}
