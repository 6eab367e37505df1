namespace Interview.Questions.Kinds;

/// <summary>The rules for an answer that's typed.</summary>
/// <param name="MaxLength">The maximum length of each field, in characters.</param>
/// <param name="AcceptsNumbers">Whether a field may hold a number, written as in the visitor's locale.</param>
/// <param name="Separator">What separates the fields, or null if there's only one.</param>
public sealed record TypedInput(int MaxLength, bool AcceptsNumbers, char? Separator = null)
{
    public bool IsTooLong(string text)
    {
        var fields = Separator is { } separator ? text.Split(separator) : [text];
        return fields.Any(field => field.Length > MaxLength);
    }
}
