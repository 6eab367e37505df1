using System.Collections.Immutable;
using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Races;
using Interview.Playback.Races;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Web.Library.Answering.Drills;

/// <summary>Shows a drill's run on the race board. There are no tiles, since they would give the answer away.</summary>
internal sealed class RaceDraft(RaceNarrator narrator)
{
    /// <summary>Returns null unless the drill is answered with a run that the board can draw.</summary>
    public static RaceDraft? Create(BreakDrill drill, RunWording? wording)
    {
        if (drill is not RunDrill)
        {
            return null;
        }

        return RaceNarrator.Find(drill.Scenario, drill.Settings, wording) is { } narrator ? new(narrator) : null;
    }

    public string RenderBoard(ImmutableArray<ushort> choices) =>
        Html.Render([new RaceBoardWriter(BuildBoard(choices)).Write()]);

    /// <summary>Names a choice by the statements that it sends, without their results.</summary>
    public string DescribeChoice(ImmutableArray<ushort> choices, ushort next)
    {
        var board = BuildBoard(choices.Add(next));
        var card = board.Cards[^1];
        var statements = card.Commands
            .Where(command => command.Target != CommandTarget.Application)
            .Select(command => command.Text)
            .DefaultIfEmpty(card.Result);
        return $"{board.Run.Program.GetName(card.Client)}: {string.Join(' ', statements)}";
    }

    private RaceBoard BuildBoard(ImmutableArray<ushort> choices) => new(narrator.Replay(choices));
}
