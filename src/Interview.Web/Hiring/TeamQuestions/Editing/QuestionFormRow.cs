using System.Text.RegularExpressions;
using Interview.Exchange;
using Interview.Exchange.FreeText;
using Interview.Exchange.Markup;
using Interview.Questions;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>An option or a rubric point in the question form.</summary>
internal sealed partial class QuestionFormRow
{
    private (string Text, string Markdown) _loaded = ("", "");
    private bool _hasFormatting;

    /// <summary>Plain text, like a spreadsheet's cell, unless it has backticks or was loaded with formatting.</summary>
    public string Text { get; set; } = "";

    /// <summary>The block quote below it: an option's feedback, or a rubric point's terms.</summary>
    public string Note { get; set; } = "";

    public bool IsCorrect { get; set; }

    /// <summary>An option's <c>run</c> block with its fences, or empty.</summary>
    public string Run { get; set; } = "";

    /// <summary>The text before any edit.</summary>
    public string LoadedText => _loaded.Text;

    /// <summary>Whether candidates see the text with formatting, instead of as it's typed.</summary>
    public bool IsMarkdown => _hasFormatting || Text.Contains('`', StringComparison.Ordinal);

    /// <summary>Whether an option that's now correct still has feedback that calls it a misconception.</summary>
    public bool HasOutdatedNote => IsCorrect && Note.StartsWith("Misconception", StringComparison.Ordinal);

    public bool HasText => !string.IsNullOrWhiteSpace(Text);

    public bool HasContent => HasText || !string.IsNullOrWhiteSpace(Note);

    [GeneratedRegex(@"\\(?<character>[\W_])", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex EscapeRegex { get; }

    /// <summary>
    /// Removes a list item's bullet and escapes, but only if saving the result would produce the same line again.
    /// </summary>
    public static string ToTypedLine(string line)
    {
        var typed = line is ['-', ' ', .. var text] ? Unescape(text) : line;
        var givesSameLine = $"- {Escape(typed)}" == line && !TextSyntax.Bullet.IsMatch(typed);
        return givesSameLine ? typed : line;
    }

    public void Load(string markdown)
    {
        var rendered = RichText.OfMarkdown(markdown);
        var unescaped = Unescape(markdown);
        var plain = Escape(unescaped) == markdown ? unescaped : rendered?.Plain ?? "";

        // The Markdown has formatting if its plain text renders differently.
        _hasFormatting = RichText.OfMarkdown(Escape(plain)) != rendered;
        Text = _hasFormatting ? markdown : plain;
        _loaded = (Text, markdown);
    }

    public QuestionFormRow Copy() => (QuestionFormRow)MemberwiseClone();

    /// <summary>Writes the row as a list item that starts with the marker.</summary>
    public string ToMarkdown(string marker)
    {
        // A code block can't start on the line of a checkbox.
        var separator = Text.TrimStart().StartsWith("```", StringComparison.Ordinal) ? "\n  " : " ";
        var edited = _hasFormatting ? Text.Trim() : Escape(Text.Trim());
        var markdown = Text == _loaded.Text ? _loaded.Markdown : edited;
        var item = marker + separator + markdown.ReplaceLineEndings("\n  ");
        if (!string.IsNullOrWhiteSpace(Note) && !HasOutdatedNote)
        {
            item += $"\n{Note.Trim()}".ReplaceLineEndings("\n  > ");
        }

        if (Run.Length > 0)
        {
            item += $"\n{Run}".ReplaceLineEndings("\n  ");
        }

        return item;
    }

    private static string Unescape(string markdown) => EscapeRegex.Replace(markdown, "${character}");

    private static string Escape(string text)
    {
        try
        {
            var hasFormula = text.Contains("{=", StringComparison.Ordinal);
            return hasFormula || ForeignMarkdown.IsMarkdown(text) ? text : Markdown.FromPlain(text);
        }
        catch (UnreadableException)
        {
            // The text is too long, which the validator reports.
            return text;
        }
    }
}
