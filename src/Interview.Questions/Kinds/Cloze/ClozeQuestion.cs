using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Text;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Cloze;

/// <summary>A fill-in-the-blank question. The score is the fraction of gaps filled correctly.</summary>
/// <remarks>
/// The canonical response is the gap values separated by vertical bars. A gap may be empty: <c>term||vote</c>.
/// </remarks>
public sealed record ClozeQuestion : Question
{
    /// <summary>The separator between gap values in a response.</summary>
    public const char Separator = '|';

    /// <summary>The HTML placeholder for a gap. Authored text can't produce it.</summary>
    public const string GapHtml = GapStart + Blank + GapEnd;

    internal const string GapStart = "<span class=\"gap\">";
    internal const string Blank = "____";
    internal const string GapEnd = "</span>";

    private readonly RichText _gapped;

    [SetsRequiredMembers]
    internal ClozeQuestion(
        QuestionHead head, RichText gapped, ImmutableArray<Gap> gaps, ImmutableArray<string> words)
        : base(head)
    {
        _gapped = gapped;
        var allowsRounding = words.IsEmpty && !Rounding.IsPrecisionStated(head.Prompt.Plain);
        Gaps = [.. gaps.Select(gap => gap with { Prompt = head.Prompt.Plain, AllowsRounding = allowsRounding })];
        Words = words.Sort(StringComparer.OrdinalIgnoreCase);
    }

    /// <inheritdoc/>
    public override string Kind => ClozeKind.KindName;

    /// <summary>The gaps in the order of the text.</summary>
    public ImmutableArray<Gap> Gaps { get; }

    /// <summary>The word list in alphabetical order, or empty if answers are typed.</summary>
    public ImmutableArray<string> Words { get; }

    /// <inheritdoc/>
    public override RichText RightAnswer => FillGaps(Gaps.Select(gap => gap.Answers[0]));

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        // This is only a rough limit. The exact one applies to each gap after its white space is collapsed.
        var maxLength = 2 * Gaps.Length * Gap.MaxLength;
        if (submitted.Length > maxLength)
        {
            return Reject();
        }

        var texts = submitted.Split(Separator).Select(Clean).ToList();
        var hasInvalidText = texts.Exists(text => text is null);
        if (texts.Count != Gaps.Length || hasInvalidText || texts.TrueForAll(string.IsNullOrEmpty))
        {
            return Reject();
        }

        return new ResponseReading(string.Join(Separator, texts), Problem: null);
    }

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response)
    {
        RequireCanonical(response);
        var right = Gaps.Zip(response.Split(Separator)).Count(gap => gap.First.Takes(gap.Second));
        return new Grade((double)right / Gaps.Length, []);
    }

    /// <inheritdoc/>
    public override RichText Describe(string response)
    {
        RequireCanonical(response);
        return FillGaps(response.Split(Separator));
    }

    /// <inheritdoc/>
    public bool Equals(ClozeQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    private protected override string? FindUnreadablePart(string response)
    {
        // A word from the list is readable, even in a gap for a number.
        if (!Words.IsEmpty)
        {
            return null;
        }

        foreach (var (index, text) in response.Split(Separator).Index())
        {
            if (Gaps[index].FindProblem(text) is { } problem)
            {
                return $"Gap {index + 1}: {problem}";
            }
        }

        return null;
    }

    private ResponseReading Reject()
    {
        var problem = Words.IsEmpty
            ? $"Fill in the gaps. Each can have up to {Gap.MaxLength} characters."
            : "Choose a word for each gap.";
        return new ResponseReading(Response: null, problem);
    }

    /// <summary>Normalizes a gap's value, or returns null if it's invalid.</summary>
    private string? Clean(string text)
    {
        var clean = string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        if (clean.Length > Gap.MaxLength || clean.Any(char.IsControl))
        {
            return null;
        }

        if (clean.Length == 0 || Words.IsEmpty)
        {
            return clean;
        }

        return Words.FirstOrDefault(word => Gap.IsSame(word, clean));
    }

    private RichText FillGaps(IEnumerable<string> texts)
    {
        var words = texts.Select(text => text.Length > 0 ? text : Blank).ToList();
        return new RichText(
            Fill(_gapped.Html, GapHtml, words.Select(word => $"<strong>{WebUtility.HtmlEncode(word)}</strong>")),
            Fill(_gapped.Plain, Blank, words));
    }

    private static string Fill(string text, string gap, IEnumerable<string> words)
    {
        var parts = text.Split(gap);
        var filled = new StringBuilder(parts[0]);
        foreach (var (textAfter, word) in parts.Skip(1).Zip(words))
        {
            filled.Append(word).Append(textAfter);
        }

        return filled.ToString();
    }
}
