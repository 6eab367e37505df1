using System.Text.RegularExpressions;
using Interview.Exchange.Tables;

namespace Interview.Exchange.Spreadsheets;

/// <summary>Recognizes the usual headers of question tables.</summary>
internal static partial class ColumnNames
{
    private const int MaxLength = 200;
    private const string Answer = "(answers?|ans|antwort|réponse|respuesta|resposta)";
    private const string Option = $"(option|opt|choice|alternative|opci[oó]n|{Answer}( ?(option|choice))?)";

    /// <summary>Whether a row names a question column and another one, or options and an answer.</summary>
    public static bool IsHeader(TableRow row)
    {
        var roles = GetRoles(row, row.Cells.Count);
        if (roles.Contains(ColumnRole.Question))
        {
            return roles.Any(role => role is not (ColumnRole.Question or ColumnRole.Ignore));
        }

        return roles.Contains(ColumnRole.Answer) && roles.Count(role => role == ColumnRole.Option) > 1;
    }

    public static bool NamesQuestion(TableRow row) =>
        row.Cells.Any(cell => Normalize(cell) is "question" or "questions" or "interview question" or "prompt");

    /// <summary>The letter or digit in a name such as "Option B", or null.</summary>
    public static char? GetOptionLabel(string name) =>
        LabelRegex().Match(Normalize(name)) is { Success: true } match ? match.Value[^1] : null;

    public static ColumnRole[] GetRoles(TableRow header, int columnCount)
    {
        var names = Enumerable.Range(0, columnCount).Select(column => Normalize(header[column])).ToList();
        var roles = names.Select(GetRole).ToArray();
        var title = Array.IndexOf(roles, ColumnRole.Title);
        if (title >= 0 && !roles.Contains(ColumnRole.Question))
        {
            roles[title] = ColumnRole.Question;
        }

        // A single option, such as "A" next to "Q", is the answer.
        if (!roles.Contains(ColumnRole.Answer) && roles.Count(role => role == ColumnRole.Option) == 1)
        {
            roles[Array.IndexOf(roles, ColumnRole.Option)] = ColumnRole.Answer;
        }

        // If another column holds the answer, "Answers" holds the options.
        var answers = names.IndexOf("answers");
        if (answers >= 0 && roles.Count(role => role == ColumnRole.Answer) > 1)
        {
            roles[answers] = ColumnRole.Options;
        }

        // Quiz games give the time in seconds, as in "Time (sec)", so that column isn't minutes.
        var time = Array.IndexOf(roles, ColumnRole.Minutes);
        if (time >= 0 && header[time].Contains("(s", StringComparison.OrdinalIgnoreCase))
        {
            roles[time] = ColumnRole.Ignore;
        }

        return roles;
    }

    private static ColumnRole GetRole(string name)
    {
        var groups = RoleRegex().Match(name).Groups;
        return Enum.GetValues<ColumnRole>().FirstOrDefault(role => groups[role.ToString()].Success);
    }

    // "Answer 1 - max 75 characters" and "answer_1" are both "answer 1".
    private static string Normalize(string name) => name.Length > MaxLength
        ? ""
        : NoiseRegex().Replace(name, " ").Trim().ToLowerInvariant();

    [GeneratedRegex(
        @"(\s[-–]\s|\(|\n)[\s\S]*|[\s_*:./-]+", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex NoiseRegex();

    [GeneratedRegex($"(^|^{Option}| )[a-i]$|[0-9]$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex LabelRegex();

    [GeneratedRegex(
        "^((?<Question>((interview|quiz) )?questions?( ?(text|stem|body))?|q|ques|mcq|prompt|stem|text|front|term"
            + "|problem|statement|passage|code( ?snippet)?|frage|pregunta|pergunta)"
            + $"|(?<Wrong>(wrong|incorrect|false|distractor) ?{Option}? ?[0-9a-i]?)"
            + $"|(?<Option>{Option} ?([0-9a-i]|one|two|three|four|five)|[a-i]|[ao][0-9]|option|choice)"
            + "|(?<Options>(answer ?)?(options|choices))"
            + $"|(?<Answer>((correct|right) ?({Option}s?)?|(model|expected|sample|ideal|reference)? ?{Answer})"
            + " ?(key|index|letter|number|text|id)?|key|solution|response|back|definition)"
            + "|(?<Explanation>(answer ?)?explanations?|feedback|rationale|why|reason)"
            + "|(?<Title>(question ?)?title)"
            + "|(?<Tags>tags?)"
            + "|(?<Topic>category|topic|subject|domain|skill|competenc[ey]|area|section|theme)"
            + "|(?<Type>(question ?)?(type|kind))"
            + "|(?<Points>(max )?(points?|marks?)|max score|pts|weight)"
            + "|(?<Minutes>(time (in )?)?(minutes|mins?)|time|duration)"
            + "|(?<Rubric>(scoring |grading |evaluation )?(rubric|criteria)|(what to )?(look|listen) for|key points"
            + "|green flags?)"
            + "|(?<FollowUps>(follow ?ups?|probes?|probing)( questions?)? ?[0-9]?)"
            + "|(?<RedFlags>red ?flags?|warning signs?)"
            + "|(?<Level>level|difficulty( ?level)?))$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex RoleRegex();
}
