using System.Collections.Immutable;
using Interview.Questions.Kinds.Claim;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Schedule;
using Interview.Questions.Stories;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Web.Library.Answering.Drills;

/// <summary>A learner's in-progress answer to a drill: either a run or a set of settings.</summary>
/// <remarks>A run shows violations as it's built. Settings are evaluated only on submission.</remarks>
public sealed class RunDraft
{
    private RunDraft(BreakDrill drill, DrillQuestion question, bool canBelieve)
    {
        Phrases = question.Phrases;
        Drill = drill;
        CanBelieve = canBelieve;
        Settings = drill.Settings;
        Playback = (drill as RunDrill)?.Start();
        Race = RaceDraft.Create(drill, wording: question.Run is { } run ? new(run.Slots, HidesFix: false) : null);
    }

    /// <summary>The drill whose invariant the learner tries to violate.</summary>
    public BreakDrill Drill { get; }

    /// <summary>Whether the learner can accept the claim instead of refuting it.</summary>
    public bool CanBelieve { get; }

    /// <summary>True if the learner accepts the claim, false if they dispute it, or null if undecided.</summary>
    public bool? Believes { get; private set; }

    /// <summary>The run so far, or null if the answer consists of settings.</summary>
    public IPlayback? Playback { get; private set; }

    /// <summary>The current settings.</summary>
    public Settings Settings { get; private set; }

    /// <summary>Whether the learner is building a run or choosing settings.</summary>
    public bool IsBuilding => !CanBelieve || Believes == false;

    /// <summary>The parameters that the learner can set. Empty if the answer is a run.</summary>
    public ImmutableArray<Parameter> Parameters => Drill is SettingsDrill drill ? ListSettableParameters(drill) : [];

    /// <summary>The names of the steps taken.</summary>
    public ImmutableArray<string> Steps { get; private set; } = [];

    /// <summary>Whether the run meets the drill's goal. Always false if the answer consists of settings.</summary>
    public bool IsDone => Drill is RunDrill drill && drill.IsBroken(Playback!);

    /// <summary>The answer so far, in the question's response format, or empty if there is none.</summary>
    public string Value
    {
        get
        {
            if (Believes == true)
            {
                return ClaimQuestion.Holds;
            }

            if (CanBelieve && Believes is null)
            {
                return "";
            }

            if (Playback is null)
            {
                return IsSet ? BuildLink([]) : "";
            }

            return Playback.Length > 0 ? BuildLink(Playback.Choices) : "";
        }
    }

    /// <summary>Whether the settings have changed and can be submitted.</summary>
    public bool IsSet { get; private set; }

    internal PhraseReplacer Phrases { get; }

    /// <summary>Draws the run if it's a race.</summary>
    internal RaceDraft? Race { get; }

    /// <summary>Creates a draft for a question, or returns null if it isn't answered with a run or settings.</summary>
    internal static RunDraft? Of(DrillQuestion question) => question switch
    {
        ScheduleQuestion schedule => new RunDraft(schedule.Drill, question, canBelieve: false),
        ClaimQuestion claim => new RunDraft(claim.Drill.Refutation, question, canBelieve: true),
        _ => null,
    };

    /// <summary>Restores an earlier answer. An invalid value is ignored.</summary>
    internal void Load(string value)
    {
        if (value == ClaimQuestion.Holds && CanBelieve)
        {
            Believes = true;
            return;
        }

        if (value.Length == 0 || ParseRunId(value) is not { } run)
        {
            return;
        }

        Believes = CanBelieve ? false : null;
        Settings = Settings.Read(Drill.Scenario, run.Parameters).Settings;
        IsSet = true;
        Restart();
        foreach (var choice in run.Choices)
        {
            Choose(choice);
        }
    }

    /// <summary>Accepts the claim, or starts refuting it.</summary>
    internal void SetBelief(bool believes) => Believes = believes;

    /// <summary>Advances the run by the chosen step.</summary>
    internal void Choose(ushort choice)
    {
        if (Playback is not { } run || run.Step >= RunDrill.MaxSteps)
        {
            return;
        }

        var chosen = run.Options.FirstOrDefault(option => option.Choice == choice);
        if (chosen is null)
        {
            return;
        }

        Steps = Steps.Add(Describe(chosen));
        run.Choose(choice);
    }

    /// <summary>Undoes the last step.</summary>
    internal void Undo()
    {
        if (Playback is { Step: > 0 } run)
        {
            Playback = run.Fork(run.Step - 1);
            Steps = Steps[..^1];
        }
    }

    /// <summary>Resets the run to its initial state.</summary>
    internal void Restart()
    {
        Playback = (Drill as RunDrill)?.Start();
        Steps = [];
    }

    /// <summary>Sets a parameter.</summary>
    internal void SetParameter(string parameter, string value)
    {
        Settings = Settings.With(parameter, value).Settings;
        IsSet = true;
    }

    /// <summary>Names one of the possible next steps.</summary>
    internal string Describe(PlayOption option) =>
        Race?.DescribeChoice(Playback!.Choices, option.Choice) ?? Phrases.Reword(option.Name);

    private static ImmutableArray<Parameter> ListSettableParameters(SettingsDrill drill) =>
    [
        .. drill.Scenario.Parameters.Where(parameter => drill.MaySet.Contains(parameter.Name, StringComparer.Ordinal)),
    ];

    private RunId? ParseRunId(string value)
    {
        try
        {
            var run = RunLink.Read(value);
            return Drill.Refuse(run) is null ? run : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private string BuildLink(ImmutableArray<ushort> choices) => RunLink.Write(
        new(Drill.Scenario.Id, Drill.Scenario.Version, Settings.Query, Seed: 1, choices));
}
