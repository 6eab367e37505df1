using Interview.Questions.Kinds.Open;
using Interview.Questions.Reading;

namespace Interview.Questions.Mocks;

/// <summary>Turns the stages of a mock interview into open questions, to be answered in writing.</summary>
/// <remarks>Each question has its own source text, so its snapshot survives edits to the interview.</remarks>
internal static class StageQuestions
{
    private const string Subject = "mocks";
    private const string PromptHeading = "### ";
    private const string Fact = "`fact: ";

    /// <summary>The number of spaces by which a rubric's points are indented below their stage.</summary>
    private const int PointIndent = 2;

    /// <summary>The questions, in order; a stage with too few points for a rubric gives none.</summary>
    public static IEnumerable<Question> Generate(ReadMock read, Registers registers)
    {
        var mock = read.Mock;
        if (mock is null)
        {
            return [];
        }

        // The file is valid, so its front matter ends, and each heading is there once.
        var body = read.File.Text.Split("\n---", 2)[^1];
        var parts = body.Split("\n## ");
        var opening = parts[0].Trim();
        var sections = parts.Skip(1)
            .Select(part => part.Split('\n', 2))
            .ToDictionary(part => part[0].Trim(), part => part[^1].Trim(), StringComparer.Ordinal);
        return mock.Stages
            .Select(stage =>
            {
                var id = $"{Subject}/{mock.Slug}-{stage.Name.ToLowerInvariant().Replace(' ', '-')}";
                var text = WriteSource(id, mock, stage.Name, opening, sections);
                return QuestionReader.Read(id, BankFile.FromText($"questions/{id}.md", text), registers).Question;
            })
            .OfType<OpenQuestion>()
            .Where(question => question.HasAnswer && !HasOnePointRubric(question));
    }

    private static bool HasOnePointRubric(OpenQuestion question) => question.HasRubric && question.Rubric.Length == 1;

    private static string WriteSource(
        string id, MockInterview mock, string stage, string opening, Dictionary<string, string> sections) =>
        $"""
        ---
        id: {id}
        title: {Quote($"{GetStoredTitle(stage)}: {mock.Title}")}
        kind: open
        topic: {mock.Topics[0]}
        level: 4
        ---

        {opening}

        {WriteKnownFacts(stage, sections)}

        {WriteTask(stage, sections[stage])}

        ## Model answer

        {Answer(sections[stage])}

        ## Rubric

        {Rubric(sections[MockPlan.Rubric], stage)}

        """;

    /// <summary>Teams have frozen these questions under this title, and another would count as an edit.</summary>
    private static string GetStoredTitle(string stage) => stage == MockPlan.WhatIf ? MockPlan.Drills : stage;

    private static string WriteKnownFacts(string stage, Dictionary<string, string> sections) =>
        stage == MockPlan.Clarify ? "" : $"What you know so far:\n\n{sections[MockPlan.Clarify]}";

    private static string Quote(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";

    private static string WriteTask(string stage, string section) => stage switch
    {
        MockPlan.Clarify => "What do you ask before you start? Say why each answer matters.",
        MockPlan.Sizing => "Estimate what the system has to handle. Show how you get there.",
        MockPlan.HighLevelDesign => "Describe your design: its parts, how data moves between them, and why.",
        MockPlan.DeepDive or MockPlan.FollowUps => $"Answer these questions:\n\n{ListQuestions(section)}",
        MockPlan.WhatIf => $"What happens in each case, and what do you change?\n\n{ListQuestions(section)}",
        _ => "Answer as you would in an interview.",
    };

    private static string ListQuestions(string section) => JoinLines(section
        .Split('\n')
        .Where(line => line.StartsWith(PromptHeading, StringComparison.Ordinal))
        .Select(line => $"- {line[PromptHeading.Length..]}"));

    /// <summary>Converts a section to a model answer, without fact checks or headings, which would end it.</summary>
    private static string Answer(string section) => JoinLines(section
        .Split('\n')
        .Where(line => !line.Contains(Fact, StringComparison.Ordinal))
        .Select(line => line.StartsWith(PromptHeading, StringComparison.Ordinal)
            ? $"**{line[PromptHeading.Length..].Trim()}**"
            : line));

    /// <summary>The points below the name of a stage, as a list of their own.</summary>
    private static string Rubric(string section, string stage) => JoinLines(section
        .Split('\n')
        .SkipWhile(line => line.TrimEnd() != $"- {stage}")
        .Skip(1)
        .TakeWhile(line => !line.StartsWith("- ", StringComparison.Ordinal))
        .Select(line => line.Length > PointIndent ? line[PointIndent..] : ""));

    private static string JoinLines(IEnumerable<string> lines) => string.Join('\n', lines);
}
