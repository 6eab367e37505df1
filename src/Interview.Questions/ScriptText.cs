namespace Interview.Questions;

/// <summary>Recognizes Markdown superscripts and subscripts, and formats them as plain text, as in 2¹⁰.</summary>
public static class ScriptText
{
    private const string PlainCharacters = "0123456789+-=()n";
    private const string Superscripts = "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾ⁿ";
    private const string Subscripts = "₀₁₂₃₄₅₆₇₈₉₊₋₌₍₎ₙ";

    private const int MaxLength = 40;
    private const string Signs = "+-−=/.,()′∞";

    /// <summary>The characters besides letters and digits that can end the base of a script.</summary>
    private const string BaseEndings = ")]*`";

    private const char UnicodeMinus = '\u2212';

    /// <summary>Formats an exponent or an ordinal suffix, as in 1st, as plain text.</summary>
    /// <param name="text">The superscript or subscript text.</param>
    public static string Raised(string text) =>
        text.Trim() is "st" or "nd" or "rd" or "th" ? text : Write(text, Superscripts, '^');

    /// <summary>Formats a subscript, such as an index or a logarithm's base, as plain text.</summary>
    /// <param name="text">The superscript or subscript text.</param>
    public static string Lowered(string text) => Write(text, Subscripts, '_');

    /// <summary>
    /// Determines whether delimited text is a superscript (<c>2^n^</c>) or subscript (<c>x~i~</c>). It must follow a
    /// word, contain no spaces, and not precede a number, so <c>x^2+y^2</c> and <c>~5</c> stay literal.
    /// </summary>
    /// <param name="isRaised">True for a superscript, or false for a subscript.</param>
    /// <param name="before">The character before the opening delimiter.</param>
    /// <param name="letters">The text between the delimiters.</param>
    /// <param name="after">The character after the closing delimiter.</param>
    public static bool Fits(bool isRaised, char before, string letters, char after)
    {
        var otherDelimiter = isRaised ? '~' : '^';
        var followsBase = char.IsLetterOrDigit(before) || BaseEndings.Contains(before) || before == otherDelimiter;
        var precedesOperand = char.IsDigit(after) || after == '(' || (isRaised && char.IsLetter(after));
        return followsBase && IsValidScript(letters) && !precedesOperand;
    }

    /// <summary>Determines whether a character is allowed in a superscript or subscript.</summary>
    internal static bool IsPart(char letter) => char.IsLetterOrDigit(letter) || Signs.Contains(letter);

    private static bool IsValidScript(string letters) =>
        letters.Length <= MaxLength && letters.All(IsPart) && letters.Any(char.IsLetterOrDigit);

    private static string Write(string text, string scriptLetters, char mark)
    {
        var trimmed = text.Trim().Replace(UnicodeMinus, '-');
        if (trimmed.Length == 0)
        {
            return text;
        }

        if (trimmed.All(PlainCharacters.Contains))
        {
            return string.Concat(trimmed.Select(letter => scriptLetters[PlainCharacters.IndexOf(letter)]));
        }

        if (trimmed.All(char.IsLetterOrDigit))
        {
            return $"{mark}{trimmed}";
        }

        return $"{mark}({trimmed})";
    }
}
