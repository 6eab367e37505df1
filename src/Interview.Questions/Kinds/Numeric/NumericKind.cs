using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>A number with a unit, how exact it must be, and the numbers of known misconceptions.</summary>
public sealed class NumericKind : FreeResponseKind<NumericQuestion>
{
    internal const string KindName = "numeric";

    /// <summary>The maximum length of a typed number with its unit, in characters.</summary>
    public const int MaxLength = 40;

    public override string Name => KindName;

    public override string Label => "A number";

    public override QuestionGroup Group => QuestionGroup.Calculation;

    public override string? AuthoringHint => null;

    public override ImmutableArray<string> Keys => ["answer", "tolerance", "mistakes", AnswerSettings.Key];

    internal override Question Read(QuestionFile file)
    {
        var fields = file.Fields;
        var faults = file.Faults;
        var answer = ReadQuantity(fields.Text("answer"), fields.LineOf("answer"), unit: null, faults);
        var tolerance = fields.OptionalText("tolerance") is { } text
            ? ReadQuantity(text, fields.LineOf("tolerance"), answer.Unit, faults)
            : new Quantity(0, answer.Unit);
        if (tolerance.Value < 0)
        {
            faults.Add(
                fields.LineOf("tolerance"),
                "The tolerance is below 0.",
                "Specify how far off a correct answer can be.");
        }

        var mistakes = fields.Maps("mistakes").Select(map => ReadMistake(map, answer, tolerance, file));
        return new NumericQuestion(file.Head(file), answer, tolerance, [.. mistakes])
        {
            AnswerSetting = fields.OptionalText(AnswerSettings.Key),
        };
    }

    protected override int EstimateMinutes(NumericQuestion question) => 3;

    protected override TypedInput? GetTypedInput(NumericQuestion question) => new(MaxLength, AcceptsNumbers: true);

    private static NumericMistake ReadMistake(YamlMap map, Quantity answer, Quantity tolerance, QuestionFile file)
    {
        var fields = new Fields(map, file.Faults, ["value", "misconception", "feedback"]);
        var line = fields.LineOf("value");
        var text = fields.Text("value");
        var value = ReadQuantity(text, line, answer.Unit, file.Faults);
        if (text.Length > 0 && tolerance.Spans(value.Value, answer.Value))
        {
            file.Faults.Add(line, $"The mistake {value} counts as correct.", "Lower the tolerance, or remove it.");
        }

        var misconception = fields.TextForBank("misconception");
        var feedback = file.Text(fields.OptionalText("feedback") ?? "", fields.LineOf("feedback"));
        return new NumericMistake(
            value, misconception, file.Feedback(misconception, feedback, fields.LineOf("misconception")));
    }

    private static Quantity ReadQuantity(string text, int line, string? unit, FaultList faults)
    {
        var number = NumberParts.Cut(text);
        var value = number?.StrictValue();
        var quantity = new Quantity(value ?? 0, number?.Unit ?? unit ?? "");
        if (text.Length == 0)
        {
            return quantity;
        }

        if (number is { MayHaveDecimalComma: true })
        {
            faults.Add(
                line, $"The comma in \"{text}\" could be a decimal point.", "Leave it out, or write it like 12.5 ms.");
        }
        else if (value is null)
        {
            faults.Add(line, $"\"{text}\" isn't a number with a unit.", "Write it like 12.5 ms, with a decimal point.");
        }
        else if (unit is not null && quantity.Unit != unit)
        {
            faults.Add(
                line,
                $"The unit is \"{quantity.Unit}\", but the answer's is \"{unit}\".",
                "Write both in the same unit.");
        }

        return quantity;
    }
}
