using System.Collections.Immutable;
using Interview.Exchange.Items;
using Interview.Exchange.MarkdownLists;
using Interview.Exchange.OwnMarkdown;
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

    /// <summary>The names that <see cref="Apply"/> reads.</summary>
    internal const string FieldNames =
        "title kind topic level prompt option feedback correct number tolerance truth model point terms why "
        + "teamtopic points minutes followups redflags keeporder";

    private const int MaxDerivedTitleWords = 10;

    internal static ImmutableArray<SelectOption> Kinds { get; } =
    [
        new(SingleChoice, "One answer"),
        new(MultipleChoice, "Several answers"),
        new(TrueFalse, "True or false"),
        new(Numeric, "A number"),
        new(Open, "In your own words"),
    ];

    internal FrontMatter Keys { get; init; } = new([]);

    internal string Title { get; set; } = "";

    internal string Kind { get; set; } = SingleChoice;

    internal string Topic { get; set; } = ItemText.DefaultTopic;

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

    internal ImmutableArray<QuestionFormRow> Options { get; } = CreateRows(MaxOptions);

    internal ImmutableArray<QuestionFormRow> Rubric { get; } = CreateRows(MaxRubricPoints);

    /// <summary>Sections such as hints, each with its heading.</summary>
    internal List<string> OtherSections { get; } = [];

    internal bool HasOptions => Kind is SingleChoice or MultipleChoice;

    private bool NeedsFixedOrder => KeepsOrder || (IsEdited && RefersToPositions);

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

    /// <summary>Applies the posted fields, so that saving doesn't depend on what the circuit has received.</summary>
    internal void Apply(QuestionFormInput posted)
    {
        Title = Normalize(posted.Title);
        Kind = Normalize(posted.Kind);
        Topic = Normalize(posted.Topic);
        Level = Normalize(posted.Level);
        Prompt = Normalize(posted.Prompt);
        Number = Normalize(posted.Number);
        Tolerance = Normalize(posted.Tolerance);
        Truth = Normalize(posted.Truth);
        ModelAnswer = Normalize(posted.Model);
        Explanation = Normalize(posted.Why);
        TeamTopic = Normalize(posted.TeamTopic);
        Points = Normalize(posted.Points);
        Minutes = Normalize(posted.Minutes);
        FollowUps = Normalize(posted.FollowUps);
        RedFlags = Normalize(posted.RedFlags);
        KeepsOrder = posted.KeepOrder is not null;
        IsEdited = true;
        foreach (var (index, option) in Options.Index())
        {
            option.Text = Normalize(posted.Option?.ElementAtOrDefault(index));
            option.Note = Normalize(posted.Feedback?.ElementAtOrDefault(index));
            option.IsCorrect = posted.Correct?.Contains($"{index}", StringComparer.Ordinal) == true;
        }

        foreach (var (index, point) in Rubric.Index())
        {
            point.Text = Normalize(posted.Point?.ElementAtOrDefault(index));
            point.Note = Normalize(posted.Terms?.ElementAtOrDefault(index));
        }

        static string Normalize(string? text) => text?.ReplaceLineEndings("\n") ?? "";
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
        if (continuesItem || ListSyntax.BulletRegex().IsMatch(line))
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
        var words = firstLine.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var title = string.Join(' ', words.Take(MaxDerivedTitleWords));
        return words.Length > MaxDerivedTitleWords ? $"{title}…" : title;
    }
}
