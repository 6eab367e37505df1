using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>A question with a numeric answer. It scores 1 if within the tolerance or sensibly rounded.</summary>
/// <remarks>
/// <para>The canonical response is the number with a decimal point, a blank and the unit: <c>9.778 s</c>.</para>
/// <para>
/// A learner may write <c>2,300</c>, <c>2.3k</c>, <c>20 million</c>, <c>1.5e6</c>, <c>½</c> or <c>50%</c>, with or
/// without the unit, and a time in any unit. What can mean two numbers, such as <c>2,300</c> or a bare <c>0.5</c> for a
/// percentage, means the one that fits the question. Where both do, the learner is asked.
/// </para>
/// </remarks>
public sealed record NumericQuestion : Question
{
    /// <summary>A value with this many decimals is taken to be a nonterminating quotient.</summary>
    private const int NonterminatingScale = 18;

    [SetsRequiredMembers]
    internal NumericQuestion(
        QuestionHead head, Quantity answer, Quantity tolerance, ImmutableArray<NumericMistake> mistakes)
        : base(head)
    {
        Answer = answer;
        Tolerance = tolerance;
        Mistakes = mistakes;
    }

    /// <inheritdoc/>
    public override string Kind => NumericKind.KindName;

    /// <summary>The right number.</summary>
    public required Quantity Answer { get; init; }

    /// <summary>How far off a right response may be, in the same unit; 0 if it must be exact.</summary>
    public required Quantity Tolerance { get; init; }

    /// <summary>Numbers that a known misconception leads to.</summary>
    public required ImmutableArray<NumericMistake> Mistakes { get; init; }

    /// <summary>The unit to answer in; empty if there is none. It may be shown beside the field.</summary>
    public string Unit => Answer.Unit;

    /// <inheritdoc/>
    public override RichText RightAnswer => RichText.Of(Answer.ToText());

    /// <summary>The name of the scenario setting that the answer is a value for, if any.</summary>
    internal string? AnswerSetting { get; init; }

    public override bool IsFix => AnswerSetting is not null;

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        var reading = AskedUnit.Of(Unit, Prompt).Read(submitted);
        if (reading.Problem is not null)
        {
            return Problem(reading.Problem);
        }

        var meanings = reading.Values.Select(Shorten).ToList();
        var likeliest = meanings[0];
        var bestFit = meanings
            .OrderByDescending(IsRight)
            .ThenByDescending(IsMistake)
            .ThenBy(value => Distance(value, submitted))
            .First();
        if (bestFit != likeliest && IsMistake(likeliest))
        {
            return Problem($"Do you mean {Canonical(likeliest)} or {Canonical(bestFit)}? Write it that way.");
        }

        return new ResponseReading(Canonical(bestFit), Problem: null);
    }

    /// <inheritdoc/>
    /// <remarks>
    /// Earlier versions kept 2 for <c>2,000</c> where the answer or its tolerance has decimals, and 0.5% for a bare
    /// <c>0.5</c>. The typed text wasn't stored, so the learner gets the benefit of the doubt, unless the value is a
    /// known mistake.
    /// </remarks>
    public override string Reread(string response)
    {
        var value = Value(response);
        if (IsRight(value) || IsMistake(value))
        {
            return response;
        }

        var reread = Read(GuessTypedText(value)).Response;
        return reread is not null && IsNear(Value(reread), Answer.Value) ? reread : response;
    }

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response)
    {
        var value = Value(response);
        if (IsRight(value))
        {
            return new Grade(1, []);
        }

        // Two mistakes may be within the tolerance of each other, so pick the nearest.
        var mistake = Mistakes
            .Where(mistake => IsNear(value, mistake.Value.Value))
            .MinBy(mistake => Math.Abs(value - mistake.Value.Value));
        if (mistake is null)
        {
            return new Grade(0, []);
        }

        return new Grade(0, Remark.Of(Describe(response), mistake.Misconception, mistake.Feedback));
    }

    /// <inheritdoc/>
    public override RichText Describe(string response) => RichText.Of(new Quantity(Value(response), Unit).ToText());

    /// <inheritdoc/>
    public bool Equals(NumericQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    private static ResponseReading Problem(string sentence) => new(Response: null, sentence);

    /// <summary>Rounds a nonterminating quotient to ten significant digits.</summary>
    private static decimal Shorten(decimal value)
    {
        if (value.Scale < NonterminatingScale)
        {
            return value;
        }

        return decimal.Parse(
            value.ToString("G10", CultureInfo.InvariantCulture), NumberStyles.Float, CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the orders of magnitude between a value and the answer, if a comma is ambiguous.</summary>
    private double Distance(decimal value, string submitted)
    {
        var isAmbiguous = WrittenNumber.Read(NumberPhrase.Normalize(submitted)) is { Values.Length: > 1 };
        if (!isAmbiguous || Answer.Value == 0)
        {
            return 0;
        }

        var ratio = Math.Abs((double)value / (double)Answer.Value);
        return Math.Abs(Math.Log10(ratio));
    }

    /// <summary>Reconstructs what a learner may have typed for a stored value, such as <c>2,000</c> for 2.</summary>
    private string GuessTypedText(decimal value)
    {
        var questionHasDecimals = Answer.Value.Scale > 0 || Tolerance.Value.Scale > 0;
        var couldBeThousands = Math.Abs(value) is >= 1 and < 1000 && value == Math.Round(value, 3);
        if (questionHasDecimals && couldBeThousands)
        {
            return value.ToString("F3", CultureInfo.InvariantCulture).Replace('.', ',');
        }

        return new Quantity(value, "").ToString();
    }

    private string Canonical(decimal value) => new Quantity(value, Unit).ToString();

    /// <summary>Parses a stored response without <see cref="Read"/>, so parser changes can't alter it.</summary>
    internal decimal Value(string response)
    {
        if (NumberParts.Cut(response)?.StrictValue() is { } value && Canonical(value) == response)
        {
            return value;
        }

        throw new ArgumentException($"The response is not in the canonical form of {Kind}.", nameof(response));
    }

    private bool IsRight(decimal value) => IsNear(value, Answer.Value) || IsRoundedAnswer(value);

    /// <summary>Rounding counts only while it still tells the answer from the known mistakes.</summary>
    private bool IsRoundedAnswer(decimal value) =>
        !IsFix
        && Rounding.IsRounded(value, Answer)
        && !Rounding.IsPrecisionStated(Prompt.Plain)
        && !Mistakes.Any(mistake => IsNear(value, mistake.Value.Value) || Rounding.IsRounded(value, mistake.Value));

    private bool IsMistake(decimal value) =>
        !IsRight(value) && Mistakes.Any(mistake => IsNear(value, mistake.Value.Value));

    private bool IsNear(decimal value, decimal target) => Tolerance.Spans(value, target);
}

/// <summary>A number that a known misconception leads to.</summary>
/// <param name="Value">The number.</param>
/// <param name="Misconception">The name of the misconception.</param>
/// <param name="Feedback">The feedback for giving this number.</param>
public sealed record NumericMistake(Quantity Value, string Misconception, RichText Feedback);
