using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds;

/// <summary>A question with options to pick.</summary>
/// <remarks>
/// The canonical response is the indexes of the picked options in the order of the file, ascending, with commas:
/// <c>2</c> or <c>0,3</c>. It does not depend on the order in which they were shown.
/// </remarks>
public closed record ChoiceQuestion : Question
{
    // A real response has at most nine entries, so longer input is rejected.
    private const int MaxSubmittedLength = 100;

    [SetsRequiredMembers]
    private protected ChoiceQuestion(QuestionHead head, ImmutableArray<ChoiceOption> options)
        : base(head)
    {
        Options = head.KeepsOrder ? AddLetters(options) : options;
    }

    /// <summary>The options in the order of the file; at least two.</summary>
    public required ImmutableArray<ChoiceOption> Options { get; init; }

    /// <inheritdoc/>
    public override int OptionCount => Options.Length;

    /// <inheritdoc/>
    public override RichText RightAnswer => JoinOptions(Options.Where(option => option.IsRight));

    /// <summary>The message for an invalid response, such as "Pick one option.".</summary>
    private protected abstract string Request { get; }

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        var picks = ParsePicks(submitted);
        if (picks is null || !IsComplete(picks.Count))
        {
            return new ResponseReading(Response: null, Request);
        }

        return new ResponseReading(string.Join(',', picks), Problem: null);
    }

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response)
    {
        var picked = GetPicked(response);
        var remarks = picked
            .Where(option => option.Feedback is not null)
            .Select(option => new Remark(option.Text, option.Misconception, option.Feedback!));
        return new Grade(Score(picked), [.. remarks]);
    }

    /// <inheritdoc/>
    public override RichText Describe(string response) => JoinOptions(GetPicked(response));

    /// <inheritdoc/>
    public virtual bool Equals(ChoiceQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    /// <summary>Determines whether a number of picks makes a valid response.</summary>
    private protected abstract bool IsComplete(int picks);

    /// <summary>Returns the score for the picked options, from 0 to 1.</summary>
    private protected abstract double Score(ImmutableArray<ChoiceOption> picked);

    private ImmutableArray<ChoiceOption> GetPicked(string response)
    {
        RequireCanonical(response);
        return [.. ParsePicks(response)!.Select(index => Options[index])];
    }

    private SortedSet<int>? ParsePicks(string submitted)
    {
        if (submitted.Length > MaxSubmittedLength)
        {
            return null;
        }

        var picks = new SortedSet<int>();
        foreach (var part in submitted.Split(',', StringSplitOptions.TrimEntries))
        {
            if (!int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
                || index >= Options.Length)
            {
                return null;
            }

            picks.Add(index);
        }

        return picks;
    }

    private static ImmutableArray<ChoiceOption> AddLetters(ImmutableArray<ChoiceOption> options) =>
        [.. options.Select((option, index) => option with { Letter = (char)('A' + index) })];

    private static RichText JoinOptions(IEnumerable<ChoiceOption> options)
    {
        var texts = options.Select(option => option.Text with { Html = option.LabelHtml }).ToList();
        if (texts.Count == 1)
        {
            return texts[0];
        }

        return new RichText(
            $"<ul>{string.Concat(texts.Select(text => $"<li>{text.Html}</li>"))}</ul>",
            string.Join('\n', texts.Select(text => text.Plain)));
    }
}

/// <summary>An option of a choice.</summary>
/// <param name="Text">The option's text.</param>
/// <param name="IsRight">Whether it is (one of) the right answer(s).</param>
/// <param name="Misconception">The named misconception that picking it stands for; null for a right option.</param>
/// <param name="Feedback">The feedback for picking this option, or null if there is none.</param>
public sealed record ChoiceOption(RichText Text, bool IsRight, string? Misconception, RichText? Feedback)
{
    /// <summary>Its letter, if the question keeps its order.</summary>
    internal char? Letter { get; init; }

    /// <summary>The text as it's shown: after its letter, unless the author has typed that.</summary>
    public string LabelHtml => Letter is null || StartsWithLetter ? Text.Html : $"<b>{Letter}.</b> {Text.Html}";

    private bool StartsWithLetter => Text.Plain is [var first, '.' or ')', ' ', ..] && first == Letter;

    /// <summary>Returns the option's text without revealing whether it's correct.</summary>
    public override string ToString() => Text.Plain;
}
