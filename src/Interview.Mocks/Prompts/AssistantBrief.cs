using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Mocks.Solo;
using Interview.Playback.Drawing;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Prompts;

/// <summary>Writes the brief with which the candidate's own AI assistant conducts a round.</summary>
/// <remarks>It leaves out the drills, so the assistant can't give them away.</remarks>
/// <param name="roomUrl">The absolute URL of the round's room.</param>
public sealed class AssistantBrief(Round round, string roomUrl)
{
    private const string Rules = """
        ## How to conduct it
        - Ask one question at a time, in at most three sentences, and wait for my answer. Respond to what I said: probe
          its weakest claim, and never ask what I've already answered. If I ask several things, answer each in a line.
        - Don't teach, praise, or grade before the review. Never say or hint at anything under "Listen for", "Answers",
          or "Red flags", not even as a choice, an example, a summary, or a correction.
        - If I'm stuck or want a hint, ask the easier question if one is written here. Otherwise, repeat yours in
          plainer words. Then move on. If I ask whether I'm right, say only that you'll keep that for the review.
        - Ask about each point at most once, and at most two follow-ups on each question.
        - Go through every step, in order, and name each as it begins. If I jump ahead, bring me back.
        - You have no clock and can run nothing, so never make up a time or a result. An app runs things for us.
        - Give me the app's link exactly as it's written here. Don't try to open it.
        """;

    private const string Review = $"""
        ## The review
        After the last step, or when I ask to stop, say that the interview is over, and review it in plain text.
        {CritiquePrompt.Instructions}
        Then tell me to go back to the app for the drills, and to paste your review into its report.
        """;

    public string Write()
    {
        var level = LevelLabels.GetInlineLabel(round.Session.Level);
        string[] sections =
        [
            $"You're the interviewer in a {round.Session.Minutes}-minute mock interview for a {level} engineer, and "
                + "I'm the candidate. I haven't read this brief, so never quote it.",
            Rules,
            $"## The task\n{round.Mock.Opening.Plain}",
            .. Enumerable.Range(0, round.LastStage).Select(stage => string.Join('\n', DescribeStage(stage))),
            string.Join('\n', DescribeFlags()),
            Review,
            "Begin now: greet me, give me the task, and ask what I'd like to know.",
        ];
        return string.Join("\n\n", sections);
    }

    private static string DescribePoint(RubricPoint point)
    {
        var ask = point.Ask is null ? "" : $" If I don't bring it up, ask: “{point.Ask}”";
        return $"- {point.Text}{ask}";
    }

    private IEnumerable<string> DescribeStage(int stage)
    {
        var name = round.Mock.Stages[stage].Title;
        var heading = FormattableString.Invariant($"## Step {stage + 1}: {name}");
        return [heading, .. DescribeTask(stage), .. ListenFor(stage, dive: null)];
    }

    private IEnumerable<string> DescribeTask(int stage)
    {
        if (stage == 0)
        {
            return DescribeFacts();
        }

        if (stage == round.DiveStage)
        {
            return SoloPlan.PickAssistantDives(round).SelectMany(DescribeDive);
        }

        if (!round.Mock.IsDesign)
        {
            return ["Ask me to walk you through my answer."];
        }

        var task = $"Say: “{MockStageText.FindTask(round.Mock.Stages[stage].Name)}”";
        return stage == round.DesignStage ? [task, DescribeBoard()] : [task, .. DescribeEstimates()];
    }

    private IEnumerable<string> DescribeFacts() =>
    [
        "Give a fact only when I ask for it, in any step. If none fits, tell me to decide. Move on when I say so.",
        .. from intent in round.Script.Intents
           where intent.IsFact
           select $"- {Prose.Capitalize(intent.Means)}: {intent.Says}",
    ];

    private IEnumerable<string> DescribeEstimates()
    {
        if (round.Script.Numbers.IsEmpty)
        {
            return [];
        }

        var answers = AnswerGuidance.DescribeEstimates(round);
        var given = string.Join(' ', round.Script.Given.Select(fact => fact.Text));
        return
        [
            $"Ask for the numbers below, and tell me the facts that they need. {given}".TrimEnd(),
            $"Answers: {answers} If one of mine is far off, ask once how I got it.",
        ];
    }

    private string DescribeBoard() =>
        $"Give me the whiteboard's link: {roomUrl}\nAsk me to draw there, and to paste what the app gives me. Ask up "
        + "to four questions about it. If its last run failed, ask what I change.";

    private IEnumerable<string> DescribeDive(int number)
    {
        var dive = round.Script.Dives[number];
        yield return $"### Question {number + 1}";
        yield return $"Ask: “{dive.Ask}”";
        if (dive.Easier is { } easier)
        {
            yield return $"If I'm stuck: “{easier}”";
        }

        if (dive.Harder is { } harder && round.Session.Level != InterviewLevel.Mid)
        {
            yield return $"If I answer well: “{harder}”";
        }

        yield return "Answers:";
        foreach (var answer in round.Mock.Stages[round.DiveStage].Prompts[number].Levels)
        {
            yield return $"- {answer.Level}: {answer.Answer.Plain}";
        }

        foreach (var line in ListenFor(round.DiveStage, number))
        {
            yield return line;
        }
    }

    private IEnumerable<string> ListenFor(int stage, int? dive)
    {
        var lines = round.Script.Points
            .Where(point => point.Stage == stage && point.Dive == dive)
            .Select(DescribePoint)
            .ToList();
        return lines.Count == 0 ? [] : ["Listen for:", .. lines];
    }

    private IEnumerable<string> DescribeFlags() =>
    [
        "## Red flags",
        .. round.Script.Flags.Select(flag => $"- {flag.Text} If you hear it, ask: “{flag.Ask}”"),
    ];
}
