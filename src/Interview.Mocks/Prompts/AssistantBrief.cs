using Interview.Mocks.Conversation;
using Interview.Mocks.Sessions;
using Interview.Mocks.Solo;
using Interview.Playback.Drawing;

namespace Interview.Mocks.Prompts;

/// <summary>Writes the brief with which the candidate's own AI assistant conducts a session.</summary>
/// <remarks>It leaves out the drills, so the assistant can't give them away.</remarks>
/// <param name="roomUrl">The absolute URL of the session's room.</param>
public sealed class AssistantBrief(SoloMock solo, string roomUrl)
{
    private const string Rules = """
        ## How to conduct it
        - Ask one question at a time, in at most three sentences, and wait for my answer. Respond to what I said: probe
          its weakest claim, and never ask what I've already answered. If I ask several things, answer each in a line.
        - Don't teach, praise, or grade before the review. Never say or hint at anything under "Listen for", "Answers",
          or "Red flags", not even as a choice, an example, a summary, or a correction.
        - If I'm stuck or want a hint, ask the easier question if one is written here. Otherwise, repeat yours in
          plainer words. Then move on. If I ask whether I'm right, say only that you'll keep that for the review.
        - Accept another route that achieves what you listen for. Ask at most two follow-ups on each question.
        - Go through every step, in order, and name each as it begins. If I jump ahead, bring me back.
        - You have no clock and can run nothing, so never make up a time or a result. An app runs things for us.
        - Give me the app's link exactly as it's written here. Don't try to open it.
        """;

    private const string Review = $"""
        ## The review
        After the last step, or when I ask to stop, say that the interview is over, and review it in plain text.
        For each question, first list what you listened for, and quote my words for it, or say that it was missing or
        wrong. For each follow-up, say what I should have said.
        {CritiquePrompt.Instructions}
        Then tell me to go back to the app for the drills, and to paste your review into its report.
        """;

    private readonly MockState _state = solo.MockState;

    public string Write()
    {
        var level = LevelLabels.GetInlineLabel(_state.Session.Level);
        string[] sections =
        [
            $"You're the interviewer in a {_state.Session.Minutes}-minute mock interview for a {level} engineer, and "
                + "I'm the candidate. I haven't read this brief, so never quote it.",
            Rules,
            $"## The task\n{_state.Mock.Opening.Plain}",
            .. Enumerable.Range(0, _state.LastStage).Select(stage => string.Join('\n', DescribeStage(stage))),
            string.Join('\n', DescribeFlags()),
            Review,
            "Begin now: greet me, give me the task, and ask what I'd like to know.",
        ];
        return string.Join("\n\n", sections);
    }

    private static IEnumerable<string> ListenFor(IEnumerable<string> checks) =>
        checks.Select(check => $"- {check}").ToList() is [_, ..] lines ? ["Listen for:", .. lines] : [];

    private IEnumerable<string> DescribeStage(int stage)
    {
        var heading = FormattableString.Invariant($"## Step {stage + 1}: {_state.Mock.Stages[stage].Title}");
        if (stage == _state.DiveStage)
        {
            return [heading, .. SoloPlan.ListQuestions(_state).SelectMany(DescribeQuestion)];
        }

        if (stage == _state.DesignStage)
        {
            var walkthrough = SpokenQuestion.Create(_state, solo.Plan, new SoloStep(StepKind.Walkthrough));
            string[] task = _state.Mock.IsDesign ? [DescribeTask(stage), DescribeBoard()] : [];
            return [heading, .. task, $"Say: “{walkthrough.Ask}”", .. ListenFor(walkthrough.Checks)];
        }

        var points = ListenFor(SpokenQuestion.ListPoints(_state, stage).Select(point => point.Text));
        return stage == MockState.ClarifyStage
            ? [heading, .. DescribeFacts(), .. points]
            : [heading, DescribeTask(stage), .. DescribeEstimates(), .. points];
    }

    private string DescribeTask(int stage) => $"Say: “{MockStageText.FindTask(_state.Mock.Stages[stage].Name)}”";

    private IEnumerable<string> DescribeFacts() =>
    [
        "Give a fact only when I ask for it, in any step. If none fits, tell me to decide, or that a feature is out "
            + "of scope. Move on when I say so.",
        .. from intent in _state.Script.Intents
           where intent.IsFact
           select $"- {Prose.Capitalize(intent.Means)}: {intent.Says}",
    ];

    private IEnumerable<string> DescribeEstimates()
    {
        if (_state.Script.Numbers.IsEmpty)
        {
            return [];
        }

        var answers = AnswerGuidance.DescribeEstimates(_state);
        var given = string.Join(' ', _state.Script.Given.Select(fact => fact.Text));
        return
        [
            $"Ask for the numbers below, and tell me the facts that they need. {given}".TrimEnd(),
            $"Answers: {answers} If one of mine is far off, ask once how I got it.",
        ];
    }

    private string DescribeBoard() =>
        $"Give me the whiteboard's link: {roomUrl}\nAsk me to draw there, and to paste what the app gives me. If its "
        + "last run failed, ask what I change.";

    /// <summary>Describes one of Defend's questions, with the same checks and follow-ups.</summary>
    private IEnumerable<string> DescribeQuestion(SoloStep step, int index)
    {
        var question = SpokenQuestion.Create(_state, solo.Plan, step);
        List<string> lines = [$"### Question {index + 1}", $"Ask: “{question.Ask}”", .. ListenFor(question.Checks)];
        if (question.Easier is { } easier)
        {
            lines.AddRange($"If I'm stuck: “{easier.Ask}”", $"Answers: {easier.Answer}");
        }

        if (question.Harder is { } harder)
        {
            lines.AddRange($"If I answer well: “{harder.Ask}”", $"Answers: {harder.Answer}");
        }

        return lines;
    }

    private IEnumerable<string> DescribeFlags() =>
    [
        "## Red flags",
        .. _state.Script.Flags.Select(flag => $"- {flag.Text} If you hear it, ask: “{flag.Ask}”"),
    ];
}
