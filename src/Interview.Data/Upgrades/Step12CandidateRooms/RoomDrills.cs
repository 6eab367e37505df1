using Interview.Mocks.Reports;
using Interview.Playback.Stage;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;
using Interview.Simulation.Scenarios;

namespace Interview.Data.Upgrades.CandidateRooms;

/// <summary>Describes the drills of a room's last stage: the prediction, the run, and the candidate's fix.</summary>
internal sealed class RoomDrills(StoredRoom room, MockInterview mock, QuestionBank bank)
{
    private const ulong Seed = 1;

    private int LastStage => mock.Stages.Length - 1;

    public IEnumerable<FrozenLine> ListLines() =>
        mock.Stages[LastStage].Prompts.SelectMany(Describe).Where(line => line.Text.Length > 0);

    private static Settings ReadSettings(IScenario scenario, string run) =>
        Settings.Read(scenario, run.Split('?', 2).ElementAtOrDefault(1) ?? "").Settings;

    private static string DescribeFix(FixOption? fix)
    {
        if (fix is null)
        {
            return "None of these. I can't run your own fix, so I can't say whether it works.";
        }

        var outcome = fix switch
        {
            { Holds: true, Run: not null } => "I ran it, and it holds.",
            { Holds: false, Run: not null } => "I ran it, and it fails.",
            { Holds: true } => "That works, but I haven't run it.",
            _ => "That doesn't fix it. I haven't run it.",
        };
        return $"{fix.Text}. {outcome} {fix.Why}";
    }

    private IEnumerable<FrozenLine> Describe(MockPrompt drill, int index)
    {
        var prediction = string.Join('\n', ListPredictions(index));
        var wasRun = List("Answered", index).Any();
        if (!wasRun && prediction.Length == 0)
        {
            yield break;
        }

        yield return new FrozenLine("The drill", drill.Question.Trim('"'));
        yield return new FrozenLine("Predicted", prediction);
        var outcomeLabel = drill.Run is null ? "What happens" : "What the run shows";
        yield return new FrozenLine(outcomeLabel, drill.Answer?.Plain ?? "");
        var fixes = List("Repaired", index).Select(entry => entry.Tail).ToList();
        if (fixes.FirstOrDefault()?.Split(' ') is ["option", var option])
        {
            var options = bank.Scripts.GetScript(mock).Drills[index].Options;
            var fix = options.ElementAtOrDefault(RoomEvent.ParseNumber(option));
            yield return new FrozenLine("First choice of fix", DescribeFix(fix));
        }

        // Up to data format 3, which recorded no version at the start, candidates fixed a run by editing its settings.
        if (wasRun && drill.Run is not null && room.Find("Started")?.Text == "")
        {
            yield return new FrozenLine("Settings tried", string.Join('\n', fixes));
            yield return new FrozenLine("Result", JudgeSettings(drill.Run, fixes));
        }
    }

    private IEnumerable<RoomEvent> List(string kind, int drill) =>
        room.List(kind).Where(entry => entry.Position == (LastStage, drill));

    /// <summary>Besides the prediction's own field, any message between the question and the run counts.</summary>
    private IEnumerable<string> ListPredictions(int drill)
    {
        var isOpen = false;
        foreach (var entry in room.Events)
        {
            var isAboutDrill = entry.Position == (LastStage, drill);
            if (entry.Kind is "Asked" or "Answered" or "Stage")
            {
                isOpen = entry.Kind == "Asked" && isAboutDrill;
            }
            else if (entry.Kind == "Predicted" && isAboutDrill)
            {
                yield return entry.Tail;
            }
            else if (isOpen && entry is { Kind: "Said", By: "Candidate" })
            {
                yield return entry.Text;
            }
        }
    }

    /// <summary>Returns an empty string if there was nothing to fix.</summary>
    private string JudgeSettings(string run, List<string> attempts)
    {
        var scenario = ScenarioCatalog.Find(run.Split('?')[0]);
        if (scenario is null || scenario.Fixes.IsEmpty || Holds(scenario, run))
        {
            return "";
        }

        var isRepaired = attempts.Exists(attempt => attempt.Split('?')[0] == scenario.Id && Holds(scenario, attempt));
        return isRepaired ? "Repaired" : "Not repaired";
    }

    private bool Holds(IScenario scenario, string run)
    {
        var settings = ReadSettings(scenario, run);
        var story = bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id);
        return StagedRun.Build(scenario, story, settings, scenario.Run(settings, Seed)).Situation.IsKept == true;
    }
}
