using System.Globalization;
using Interview.Questions;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Predict;

namespace Interview.Playback.Answers;

/// <summary>A learner's number, and the one that the run produced.</summary>
public sealed record NumberComparison(string Given, string Computed)
{
    /// <summary>Returns null unless the run computes the number that was asked. The run has to be valid.</summary>
    /// <param name="response">The learner's canonical response.</param>
    public static NumberComparison? Create(Question question, string response)
    {
        if (question is PredictQuestion { Drill.Choices.IsEmpty: true })
        {
            return new NumberComparison(question.Describe(response).Plain, question.RightAnswer.Plain);
        }

        if (question is not NumericQuestion { Run: { Answer: { } formula } run } numeric)
        {
            return null;
        }

        var value = decimal.Parse(run.Original.Verdict.Evidence.Evaluate(formula), CultureInfo.InvariantCulture);
        return new NumberComparison(question.Describe(response).Plain, new Quantity(value, numeric.Unit).ToText());
    }
}
