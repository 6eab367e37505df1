using System.Text.RegularExpressions;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>A question that's being edited: in place if the form can show all of it, or else as Markdown.</summary>
public sealed partial class QuestionDraft
{
    private string _loadedFormText = "";

    internal QuestionDraft(string text)
    {
        Markdown = text;
        TryShowForm();
    }

    /// <summary>The fields, or null while the question is edited as Markdown.</summary>
    internal QuestionForm? Form { get; private set; }

    /// <summary>The text of the Markdown field, or the text from which the form was filled.</summary>
    internal string Markdown { get; set; }

    internal bool IsEmpty => Form is null
        ? string.IsNullOrWhiteSpace(Markdown)
        : string.IsNullOrWhiteSpace(Form.Prompt) && !Form.Options.Concat(Form.Rubric).Any(row => row.HasContent);

    /// <summary>A line break in the middle of a sentence, which ends a long line of a file.</summary>
    [GeneratedRegex(@"(?<=[^\n]{89}[^\s|\\])\n(?=[\p{L}(""]|`\w|\d+[^\d.)])", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex WrappedLine { get; }

    /// <summary>Returns the text without its ID. An unchanged question isn't reformatted.</summary>
    internal string GetText()
    {
        if (Form is null)
        {
            return Markdown;
        }

        Form.IsEdited = false;
        Form.IsEdited = Form.ToMarkdown() != _loadedFormText;
        return Form.IsEdited ? Form.ToMarkdown() : Markdown;
    }

    internal QuestionDraft Copy()
    {
        var copy = (QuestionDraft)MemberwiseClone();
        copy.Form = Form?.Copy();
        return copy;
    }

    internal void ShowMarkdown()
    {
        Markdown = GetText();
        Form = null;
    }

    internal bool TryShowForm()
    {
        var form = QuestionFormParser.Parse(GetText());
        if (form is null || form.Keys.Get("vary").Length > 0)
        {
            return false;
        }

        form.ClearDerivedTitle();
        form.Prompt = Unwrap(form.Prompt);
        form.Explanation = Unwrap(form.Explanation);
        form.ModelAnswer = Unwrap(form.ModelAnswer);
        Markdown = GetText();
        Form = form;
        _loadedFormText = form.ToMarkdown();
        return true;
    }

    /// <summary>Lets the field wrap the text. Line breaks matter in code, so text with code stays as it is.</summary>
    private static string Unwrap(string text)
    {
        string[] blockMarkers = ["```", "~~~", "    ", "#"];
        var hasBlocks = blockMarkers.Any(marker => text.Contains(marker, StringComparison.Ordinal));
        return hasBlocks ? text : WrappedLine.Replace(text, " ");
    }
}
