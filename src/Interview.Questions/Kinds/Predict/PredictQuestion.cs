using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Predict;

/// <summary>A drill to predict a fact about a run. A correct prediction scores 1, and others 0.</summary>
/// <remarks>The canonical response is the lowercase text with its white space collapsed.</remarks>
public sealed record PredictQuestion : DrillQuestion
{
    /// <summary>The longest prediction, in characters.</summary>
    public const int MaxLength = 40;

    private const int MaxSteps = 5;
    private const int MaxDecimals = 9;

    [SetsRequiredMembers]
    internal PredictQuestion(QuestionHead head, int line, PredictDrill drill)
        : base(head, line)
    {
        Drill = drill;
    }

    /// <inheritdoc/>
    public override string Kind => PredictKind.KindName;

    /// <inheritdoc/>
    public override string Sort => "Predict";

    /// <summary>The drill that defines the fact to predict and computes its value.</summary>
    public PredictDrill Drill { get; }

    /// <summary>The outcomes to choose from: the drill's, or those of them that the prompt allows.</summary>
    public ImmutableArray<string> Choices { get; init; } = [];

    /// <inheritdoc/>
    public override int MaxTries =>
        Choices.IsEmpty ? base.MaxTries : Math.Clamp(Choices.Length - 1, 1, base.MaxTries);

    /// <inheritdoc/>
    public override RichText RightAnswer => RichText.Of(FindPercentage() ?? WithUnit(Drill.Answer.Value.Text));

    /// <inheritdoc/>
    public override void Prepare() => _ = Drill.Answer;

    /// <inheritdoc/>
    public override ResponseReading Read(string submitted)
    {
        var prediction = submitted.Length <= 2 * MaxLength ? Normalize(submitted) : "";
        if (prediction.Length is 0 or > MaxLength || prediction.Any(char.IsControl))
        {
            return Problem($"Enter your prediction, in at most {MaxLength} characters.");
        }

        if (Drill.Choices.IsEmpty || Drill.Choices.Contains(prediction, StringComparer.OrdinalIgnoreCase))
        {
            return new ResponseReading(prediction, Problem: null);
        }

        return Problem($"Choose one of {string.Join(", ", Choices)}.");
    }

    /// <inheritdoc/>
    public override Grade GradeAnswer(string response)
    {
        RequireCanonical(response);
        var answer = Drill.Answer;
        var steps = answer.Steps.Take(MaxSteps).Select(step => $"{step.Text} {step.Formula}");
        var isRight = Drill.IsRight(response) || ListMeanings(response).Any(Drill.IsRight);
        var summary = $"{Drill.Asked.Label}: {WithUnit(answer.Value.Text)}. {Drill.Asked.Meaning}";
        return Grade.Of(isRight ? 1 : 0, steps.Prepend(summary));
    }

    /// <inheritdoc/>
    public override RichText Describe(string response)
    {
        RequireCanonical(response);
        return RichText.Of(response);
    }

    /// <inheritdoc/>
    public bool Equals(PredictQuestion? other) => base.Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => base.GetHashCode();

    internal override DrillProof Prove()
    {
        var isOffered = Choices.IsEmpty || Choices.Any(Drill.IsRight);
        var expected = isOffered ? "a value" : "one of its choices";
        return new(Drill.Asked.Name, expected, Drill.Answer.Value.Text, isOffered, Advice: "Add it to the choices.");
    }

    private protected override string? FindUnreadablePart(string response)
    {
        var expectsNumber = Drill.Choices.IsEmpty
            && WrittenNumber.Read(Drill.Answer.Value.Text) is { Values.IsEmpty: false, Rest.Length: 0 };
        if (!expectsNumber || Drill.IsRight(response))
        {
            return null;
        }

        return AskedUnit.Of(Drill.Asked.Unit, Prompt).Read(response).Problem;
    }

    private static string Normalize(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)).ToLowerInvariant();

    /// <summary>Returns a response's possible numeric values, preserving its precision.</summary>
    private IEnumerable<string> ListMeanings(string prediction)
    {
        if (!Drill.Choices.IsEmpty)
        {
            yield break;
        }

        var number = AskedUnit.Of(Drill.Asked.Unit, Prompt).Read(prediction);
        foreach (var value in number.Values)
        {
            var usesMaxDecimals = number.IsFraction || value.Scale > MaxDecimals;
            var format = usesMaxDecimals ? $"F{MaxDecimals}" : null;
            yield return value.ToString(format, CultureInfo.InvariantCulture);
        }
    }

    /// <summary>Writes the answer as a percentage if the prompt asks for a share, and a short one is exact.</summary>
    private string? FindPercentage()
    {
        var asksForShare = Drill.Asked.Unit.Length == 0
            && Prompt.Plain.Contains("What share", StringComparison.OrdinalIgnoreCase);
        if (!asksForShare || WrittenNumber.Read(Drill.Answer.Value.Text) is not { Values: [var share, ..] })
        {
            return null;
        }

        var percent = share * 100;
        var text = percent.ToString("0.####", CultureInfo.InvariantCulture);
        return percent == Math.Round(percent, 4) ? $"{text}%" : null;
    }

    private string WithUnit(string value)
    {
        if (WrittenNumber.Read(value) is null)
        {
            return value;
        }

        var unit = Drill.Asked.Unit;
        return unit is "" or "%" ? value + unit : $"{value} {Drill.Asked.GetUnit(value)}";
    }
}
