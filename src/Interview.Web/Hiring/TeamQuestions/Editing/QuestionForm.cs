using System.Collections.Immutable;
using Interview.Exchange.Items;
using Interview.Exchange.FreeText;
using Interview.Exchange.OwnMarkdown;
using Interview.Questions;
using Interview.Questions.Reading;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>The fields of the question form, and the parts of the Markdown that it has no fields for.</summary>
public sealed class QuestionForm
{
    internal const string SingleChoice = "single-choice";
    internal const string MultipleChoice = "multiple-choice";
    internal const string TrueFalse = "true-false";
    internal const string Numeric = "numeric";
    internal const string Open = "open";
    internal const int MaxOptions = 9;
    internal const int MaxRubricPoints = 8;

    private const int MaxDerivedTitleWords = 10;

    internal static ImmutableArray<SelectOption> Kinds { get; } =
    [
        new(SingleChoice, "One answer"),
        new(MultipleChoice, "Several answers"),
        new(TrueFalse, "True or false"),
        new(Numeric, "A number"),
        new(Open, "Open question"),
    ];

    internal FrontMatter Keys { get; set; } = new([]);

    internal string Title { get; set; } = "";

    internal string Kind { get; set; } = SingleChoice;

    internal string Topic { get; set; } = TeamQuestionText.DefaultTopic;

    internal string Level { get; set; } = "3";

    internal string Prompt { get; set; } = "";

    internal string Number { get; set; } = "";

    internal string Tolerance { get; set; } = "";

    internal string Truth { get; set; } = "";

    internal string ModelAnswer { get; set; } = "";

    internal string Explanation { get; set; } = "";

    internal string TeamTopic { get; set; } = "";

    internal string Points { get; set; } = "";

    internal string Minutes { get; set; } = "";

    internal string FollowUps { get; set; } = "";

    internal string RedFlags { get; set; } = "";

    internal bool KeepsOrder { get; set; }

    internal bool IsEdited { get; set; }

    internal bool RefersToPositions => OptionReferences.Any(
        Options.Select(option => option.Text), [Prompt, Explanation, .. Options.Select(option => option.Note)]);

    internal ImmutableArray<QuestionFormRow> Options { get; set; } = CreateRows(MaxOptions);

    internal ImmutableArray<QuestionFormRow> Rubric { get; set; } = CreateRows(MaxRubricPoints);

    /// <summary>Sections such as hints, each with its heading.</summary>
    internal List<string> OtherSections { get; set; } = [];

    internal bool HasOptions => Kind is SingleChoice or MultipleChoice;

    private bool NeedsFixedOrder => KeepsOrder || (IsEdited && RefersToPositions);

    /// <summary>The copy shares the keys and other sections, which an edit replaces instead of changing.</summary>
    internal QuestionForm Copy()
    {
        var copy = (QuestionForm)MemberwiseClone();
        copy.Options = [.. Options.Select(option => option.Copy())];
        copy.Rubric = [.. Rubric.Select(point => point.Copy())];
        return copy;
    }

    /// <summary>What the author has to fill in next, if anything.</summary>
    internal string? FindMissingInput()
    {
        if (string.IsNullOrWhiteSpace(Prompt))
        {
            return "Write the question.";
        }

        return Kind switch
        {
            SingleChoice or MultipleChoice => FindOptionProblem(),
            Numeric when string.IsNullOrWhiteSpace(Number) => "Enter the correct number.",
            TrueFalse when Truth.Length == 0 => "Choose whether the statement is true or false.",
            _ => null,
        };
    }

    internal void SetCorrectOptions(IReadOnlyCollection<int> indexes)
    {
        foreach (var (index, option) in Options.Index())
        {
            option.IsCorrect = indexes.Contains(index);
        }
    }

    internal void SetKind(string kind)
    {
        // A number that was the answer stays the answer.
        if ((Kind, kind) is (Open, Numeric) && ModelAnswer.Trim() is [>= '0' and <= '9', ..] answer)
        {
            Number = answer.TrimEnd('.');
        }
        else if ((Kind, kind) is (Numeric, Open) && ModelAnswer.Length == 0)
        {
            ModelAnswer = Number;
        }

        Kind = kind;

        // A single choice can't keep several correct options, so the author selects again.
        if (kind == SingleChoice && Options.Count(option => option.IsCorrect) > 1)
        {
            SetCorrectOptions([]);
        }
    }

    /// <summary>The kind, options, key, and rubric, with what only the Markdown shows, such as a unit.</summary>
    internal string DescribeAnswer()
    {
        var answer = new QuestionForm { Prompt = "?" }; // so that it reads back as a question
        answer.TakeAnswer(this);
        return answer.ToMarkdown();
    }

    internal bool HasSameKey(QuestionForm other) => Truth == other.Truth
        && Options.Select(option => option.IsCorrect).SequenceEqual(other.Options.Select(option => option.IsCorrect));

    internal void TakeAnswer(QuestionForm other)
    {
        Keys = other.Keys;
        Kind = other.Kind;
        Options = other.Options;
        Number = other.Number;
        Tolerance = other.Tolerance;
        Truth = other.Truth;
        ModelAnswer = other.ModelAnswer;
        Rubric = other.Rubric;
    }

    /// <summary>Clears a title that only repeats the prompt's start, so that it follows the prompt again.</summary>
    internal void ClearDerivedTitle()
    {
        var prompt = RichText.OfMarkdown(Prompt)?.Plain ?? Prompt;
        var isExcerpt = Title is [.., '…' or '?' or '.']
            && $"{prompt} {Prompt}".Contains(Title.TrimEnd('…'), StringComparison.Ordinal);
        if (isExcerpt || Title == prompt || Title == DeriveTitle())
        {
            Title = "";
        }
    }

    internal string ToMarkdown()
    {
        // With the same bullet, a list at the end of the prompt would merge with the options.
        var lastUnindentedLine = Prompt.Split('\n').LastOrDefault(line => line.Length > 0 && line[0] != ' ');
        var endsWithDashList = lastUnindentedLine?.StartsWith("- ", StringComparison.Ordinal) == true;
        var bullet = endsWithDashList ? '*' : '-';
        var options = Options.Where(option => option.HasContent)
            .Select(option => option.ToMarkdown(option.IsCorrect ? $"{bullet} [x]" : $"{bullet} [ ]"));
        var points = Rubric.Where(point => point.HasText).Select(point => point.ToMarkdown("-"));
        List<string> blocks = [Prompt.TrimEnd()];
        if (HasOptions)
        {
            blocks.Add(string.Join('\n', options));
        }

        if (Kind == Open)
        {
            blocks.Add(FormatSection("Model answer", ModelAnswer));
            blocks.Add(FormatSection("Rubric", string.Join('\n', points)));
        }

        blocks.Add(FormatSection("Why", Explanation));
        blocks.Add(FormatSection(Sections.FollowUps, FormatList(FollowUps)));
        blocks.Add(FormatSection(Sections.RedFlags, FormatList(RedFlags)));
        blocks.AddRange(OtherSections);
        var body = string.Join("\n\n", blocks.Where(block => block.Length > 0));
        return $"{BuildFrontMatter()}\n{body}\n";
    }

    private static ImmutableArray<QuestionFormRow> CreateRows(int count) =>
        [.. Enumerable.Range(0, count).Select(_ => new QuestionFormRow())];

    private static string FormatSection(string heading, string text) =>
        string.IsNullOrWhiteSpace(text) ? "" : $"## {heading}\n\n{text.TrimEnd()}";

    private static string FormatList(string text) => string.Join('\n', text.Trim().Split('\n').Select(ToListItem));

    /// <summary>Makes a line a list item, unless it already is one or continues one.</summary>
    private static string ToListItem(string line)
    {
        var continuesItem = line.Length == 0 || line.StartsWith("  ", StringComparison.Ordinal);
        if (continuesItem || TextSyntax.Bullet.IsMatch(line))
        {
            return line;
        }

        return new QuestionFormRow { Text = line }.ToMarkdown("-");
    }

    private string? FindOptionProblem()
    {
        if (Options.Count(option => option.HasText) < 2)
        {
            return "Write at least two options.";
        }

        var correctCount = Options.Count(option => option.HasText && option.IsCorrect);
        if (correctCount == 0)
        {
            return "Select the correct option.";
        }

        return Kind == SingleChoice && correctCount > 1 ? "Select only one correct option." : null;
    }

    private FrontMatter BuildFrontMatter()
    {
        var keys = Keys.Clone();
        keys.Set("title", string.IsNullOrWhiteSpace(Title) ? DeriveTitle() : Title);
        keys.Set("kind", Kind);
        keys.Set("topic", Topic);
        keys.Set("level", Level);
        keys.Set("answer", Kind switch { Numeric => Number, TrueFalse => Truth, _ => "" });
        keys.Set("tolerance", Kind == Numeric ? Tolerance : "");
        keys.Set(QuestionReader.TeamTopic, TeamTopic);
        keys.Set(QuestionReader.Points, Points);
        keys.Set(QuestionReader.Minutes, Minutes);
        keys.Set(QuestionReader.KeepOrder, HasOptions && NeedsFixedOrder ? "true" : "");
        return keys;
    }

    private string DeriveTitle()
    {
        var firstLine = Prompt.Trim().TrimStart('#').Split('\n')[0];
        if (RichText.OfMarkdown(firstLine) is { Plain.Length: > 0 } rendered)
        {
            firstLine = rendered.Plain;
        }

        var words = firstLine.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var title = string.Join(' ', words.Take(MaxDerivedTitleWords));
        return words.Length > MaxDerivedTitleWords ? $"{title}…" : title;
    }
}
