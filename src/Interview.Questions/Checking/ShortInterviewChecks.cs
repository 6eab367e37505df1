using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.TrueFalse;
using Interview.Questions.Reading;

namespace Interview.Questions.Checking;

/// <summary>Checks that the questions and drills that a guide names for its interview can be asked.</summary>
internal static class ShortInterviewChecks
{
    public static void Check(ReadGuide read, BankContent content, FaultList faults)
    {
        if (read.Guide?.Interview is null)
        {
            return;
        }

        var interview = read.Guide.Interview;
        var topic = read.Guide.Topic;
        var line = read.InterviewLine;
        var opening = content.Questions.Find(interview.Opening)?.Question;
        if (opening is not OpenQuestion || opening.Topic != topic)
        {
            faults.Add(
                line, $"\"{interview.Opening}\" isn't an open question on this topic.", "Correct it, or write one.");
        }

        foreach (var id in interview.Checks)
        {
            var check = content.Questions.Find(id)?.Question;
            if (check is not (ChoiceQuestion or NumericQuestion or TrueFalseQuestion) || check.Topic != topic)
            {
                faults.Add(
                    line,
                    $"\"{id}\" isn't a choice, numeric, or true-false question on this topic.",
                    "Correct it, or remove it.");
            }
        }

        CheckDrills(interview, line, content, faults);
    }

    private static void CheckDrills(ShortInterviewScript interview, int line, BankContent content, FaultList faults)
    {
        if (interview.Mock is null)
        {
            return;
        }

        var mock = content.Mocks.Find(interview.Mock)?.Mock;
        if (mock is null)
        {
            faults.Add(line, $"There is no mock interview \"{interview.Mock}\".", "Correct it, or remove it.");
            return;
        }

        var whatIfStage = mock.Stages[^1];
        var titles = whatIfStage.Prompts.Select(prompt => prompt.Question.Trim('"'));
        foreach (var title in interview.Drills.Except(titles, StringComparer.Ordinal))
        {
            faults.Add(
                line,
                $"The mock \"{interview.Mock}\" has no drill \"{title}\".",
                "Copy a heading from its \"What if\" section.");
        }
    }
}
