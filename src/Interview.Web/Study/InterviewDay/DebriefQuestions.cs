using Interview.Data.Questions;
using Interview.Questions;
using Interview.Web.Library.Search;
using Interview.Web.Library.Topics;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.InterviewDay;

/// <summary>Turns what a learner was asked in an interview into open questions, one per line.</summary>
internal sealed class DebriefQuestions(QuestionBank bank, BankSearch search, OwnQuestions own)
{
    public const int MaxTextLength = 4000;
    public const int MaxLines = 30;

    private const int MaxTitleLength = 80;

    /// <summary>Gets a text's distinct lines, without list bullets.</summary>
    public static List<string> ParseLines(string? text) =>
    [
        .. (text ?? "").ReplaceLineEndings("\n").Split('\n')
            .Select(CleanLine)
            .Where(line => line.Length > 0)
            .Distinct(StringComparer.Ordinal),
    ];

    /// <summary>Describes a line's closest match in the bank.</summary>
    public string DescribeNearest(string line) => FindNearest(line) switch
    {
        { Category: SearchCategory.Designs } design => $"There's a worked answer: {design.Title}",
        { } entry => $"Topic: {bank.FindTopic(entry.Topics[0])?.Title}",
        null => "No topic is close",
    };

    /// <summary>
    /// Saves the lines as the learner's own questions. Returns their IDs, or null if there's no room.
    /// </summary>
    public async Task<List<string>?> Save(Guid user, List<string> lines)
    {
        var saved = await own.ListForUser(user);
        var savedByPrompt = saved.ToLookup(question => question.Prompt.Plain, StringComparer.Ordinal);
        var questions = lines.Zip(own.NewIds(), (line, id) => own.Parse(id, BuildQuestionSource(id, line)).Question)
            .OfType<Question>()
            .ToList();
        var added = questions.FindAll(question => !savedByPrompt.Contains(question.Prompt.Plain));
        var result = await own.Add(user, [.. added]);
        if (result is not Done)
        {
            return null;
        }

        var existing = questions.Where(question => savedByPrompt.Contains(question.Prompt.Plain))
            .Select(question => savedByPrompt[question.Prompt.Plain].First());
        return [.. added.Concat(existing).Select(question => question.Id)];
    }

    private static string CleanLine(string line)
    {
        var printable = string.Concat(line.Where(character => !char.IsControl(character)));
        return printable.TrimStart('-', '*', '•', ' ').Trim();
    }

    /// <summary>In Markdown, a backslash makes any ASCII punctuation literal.</summary>
    private static string EscapeMarkdown(string text) =>
        string.Concat(text.Select(character => NeedsEscape(character) ? $"\\{character}" : $"{character}"));

    private static bool NeedsEscape(char character) =>
        char.IsAscii(character) && !char.IsLetterOrDigit(character) && character is not (' ' or ',' or '?' or '\'');

    private static string DescribeReading(SearchEntry? nearest, Topic? topic)
    {
        if (nearest is null)
        {
            return "Write your best answer here: edit this question.";
        }

        var url = nearest.Category == SearchCategory.Designs ? nearest.Address : TopicUrls.Get(topic!.Slug);
        return $"We have no answer to this exact question. The closest is [{EscapeMarkdown(nearest.Title)}]({url}).";
    }

    private SearchEntry? FindNearest(string line)
    {
        var isDesign = line.Contains("design", StringComparison.OrdinalIgnoreCase);
        return search.Find(line, isDesign ? SearchCategory.Designs : SearchCategory.Guides).FirstOrDefault();
    }

    private string BuildQuestionSource(string id, string line)
    {
        var nearest = FindNearest(line);
        var topic = nearest is null ? null : bank.FindTopic(nearest.Topics[0]);
        var guide = bank.Guides.FirstOrDefault(item => item.Topic == topic?.Slug);
        var guideSummary = nearest?.Category == SearchCategory.Guides ? guide?.Summary : null;
        var runes = line.EnumerateRunes().ToList();
        var title = runes.Count > MaxTitleLength ? string.Concat(runes.Take(MaxTitleLength - 1)) + "…" : line;
        return $"""
            ---
            id: {id}
            title: '{title.Replace("'", "''", StringComparison.Ordinal)}'
            kind: open
            topic: {topic?.Slug ?? BankSyllabus.AnswerShapeTopic}
            level: 3
            ---

            {EscapeMarkdown(line)}

            ## Model answer

            {DescribeReading(nearest, topic)} {EscapeMarkdown(guideSummary ?? "")}

            ## Rubric

            - Answers the question in the first two sentences.
            - Names a trade-off, with a number.
            - Says what happens when a part fails.

            """;
    }
}
