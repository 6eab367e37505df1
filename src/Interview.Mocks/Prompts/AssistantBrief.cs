using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Prompts;

/// <summary>Writes the brief with which the candidate's own AI assistant conducts a round.</summary>
/// <remarks>It leaves out what the curveballs show, so the assistant can't give that away.</remarks>
/// <param name="roomUrl">The absolute URL of the round's room.</param>
internal sealed class AssistantBrief(Round round, string roomUrl)
{
    private const string Rules = """
        ## How to conduct it
        - Ask one question at a time, in at most three sentences, and wait for my answer. Respond to what I said: probe
          its weakest claim, and never ask what I've already answered. If I ask several things, answer each in a line.
        - Don't teach, praise, or grade before the review. Never say or hint at anything under "Listen for", "Answers",
          or "Red flags", not even as a choice, an example, a summary, or a correction.
        - If I'm stuck or want a hint, ask the easier question if one is written here. Otherwise, repeat yours in
          plainer words. Then move on. If I ask whether I'm right, say only that you'll keep that for the review.
        - Ask about each point at most once, and at most two follow-ups in each deep dive.
        - Go through every stage, in order, and name each as it begins. If I jump ahead, bring me back.
        - You have no clock and can run nothing, so never make up a time or a result. An app does both for us. I paste
          its results here, and each begins with the time. If we're behind, ask fewer follow-ups, but skip no stage.
        - Give me the app's links exactly as they're written here. Don't try to open them.
        """;

    private const string Review = $"""
        ## The review
        After the last curveball, or when I ask to stop, say that the interview is over. Tell me to press Finish in the
        app, and to paste your review there. Put the review in a code block. Give no point or level for a guess, or for
        something that I first said after your question had pointed at it. A level takes every part of its answer.
        {ReviewFormat.Instructions}
        """;

    public string Write()
    {
        var level = LevelLabels.GetInlineLabel(round.Session.Level);
        string[] sections =
        [
            $"You're the interviewer in a {round.Session.Minutes}-minute mock interview for a {level} engineer, and "
                + "I'm the candidate. I haven't read this brief, so never quote it or mention its IDs.",
            Rules,
            $"## The task\n{round.Mock.Opening.Plain}",
            .. round.Mock.Stages.Select((_, stage) => string.Join('\n', DescribeStage(stage))),
            string.Join('\n', DescribeFlags()),
            Review,
            "Begin now: greet me, give me the task, and ask what I'd like to know.",
        ];
        return string.Join("\n\n", sections);
    }

    private static string DescribePoint(RubricPoint point, int index)
    {
        var ask = point.Ask is null ? "" : $" If I don't bring it up, ask: “{point.Ask}”";
        return $"- {MockBrief.FormatId('p', index)}: {point.Text}{ask}";
    }

    private IEnumerable<string> DescribeStage(int stage)
    {
        var end = TimeReminders.GetStageEnd(round, stage).TotalMinutes;
        var name = round.Mock.Stages[stage].Name;
        var heading = FormattableString.Invariant($"## Stage {stage + 1}: {name} (until minute {end:0})");
        return [heading, .. DescribeTask(stage), .. ListenFor(stage, dive: null)];
    }

    private IEnumerable<string> DescribeTask(int stage)
    {
        if (stage == 0)
        {
            return DescribeFacts();
        }

        if (stage == round.LastStage)
        {
            return DescribeCurveballs();
        }

        if (stage == round.DiveStage)
        {
            return AssistantRound.ListDives(round).SelectMany(DescribeDive);
        }

        var task = $"Say: “{MockStageText.FindTask(round.Mock.Stages[stage].Name)}”";
        return stage == round.DesignStage ? [task, DescribeBoard()] : [task, .. DescribeEstimates()];
    }

    private IEnumerable<string> DescribeFacts() =>
    [
        "Give a fact only when I ask for it, in any stage. If none fits, tell me to decide. Move on when I say so.",
        .. from intent in round.Script.Intents
           where intent.IsFact
           select $"- {MockStageText.Capitalize(intent.Means)}: {intent.Says}",
    ];

    private IEnumerable<string> DescribeEstimates()
    {
        if (round.Script.Numbers.IsEmpty)
        {
            return [];
        }

        var answers = AnswerGuidance.DescribeEstimates(round);
        return [$"Answers: {answers} If one of mine is far off, ask once how I got it."];
    }

    private string DescribeBoard()
    {
        var run = round.IsRunOffered
            ? "Ask me to press “Run my design” there, and to paste the result. If the run fails, ask what I change."
            : "Ask me to press “Share my work” there, and to paste the result.";
        return $"Give me the whiteboard's link: {roomUrl}?show=board\n{run} Ask up to four questions about it.";
    }

    private IEnumerable<string> DescribeDive(int number)
    {
        var dive = round.Script.Dives[number];
        yield return $"### {MockBrief.FormatId('d', number)}";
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

    private IEnumerable<string> DescribeCurveballs() =>
    [
        "Take these one at a time. State it, and ask what happens, why, and how I'd fix it. Don't say whether I'm "
            + "right. Then give me its link, and wait for the app's result. After that, ask what the fix costs.",
        .. from curveball in AssistantRound.ListCurveballs(round).Index()
           let position = curveball.Index + 1
           let title = round.GetCurveball(curveball.Item).Question.Trim('"')
           select $"- Curveball {position}: “{title}” Link: {roomUrl}?show=talk#curveball-{position}",
    ];

    private IEnumerable<string> ListenFor(int stage, int? dive)
    {
        var lines = AssistantRound.ListPoints(round)
            .Where(point => point.Stage == stage && point.Dive == dive)
            .Select(point => DescribePoint(point, round.Script.Points.IndexOf(point)))
            .ToList();
        return lines.Count == 0 ? [] : ["Listen for:", .. lines];
    }

    private IEnumerable<string> DescribeFlags() =>
    [
        "## Red flags",
        .. round.Script.Flags.Select((flag, index) =>
            $"- {MockBrief.FormatId('f', index)}: {flag.Text} If you hear it, ask: “{flag.Ask}”"),
    ];
}
