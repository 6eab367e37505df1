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

        var narrator = RaceNarrator.Find(drill.Scenario, drill.Settings, wording);
        if (narrator is null || narrator.Replay([]) is null)
        {
            return null;
        }

        return new RaceDraft(narrator);
    }

    public string RenderBoard(ImmutableArray<ushort> choices) =>
        Html.Render([new RaceBoardWriter(BuildBoard(choices)).Write()]);

    /// <summary>Names a choice by the statements that it sends, without their results.</summary>
    public string DescribeChoice(ImmutableArray<ushort> choices, ushort next)
    {
        var client = narrator.ListTurns(choices.Add(next)).Last().Client;
        var before = BuildBoard(choices);
        var card = BuildBoard(choices.Add(next)).Cards.Skip(before.Cards.Count).FirstOrDefault();
        var clientName = before.Run.Program.GetName(client);
        if (card is null)
        {
            var isWaiting = before.Run.Last.Queue.Contains(client);
            return isWaiting ? $"{clientName}: continues once its wait is over" : $"{clientName}: has nothing to send";
        }

        var statements = card.Commands
            .Where(command => command.Target != CommandTarget.Application)
            .Select(command => command.Text)
            .DefaultIfEmpty(card.Result);
        return $"{clientName}: {string.Join(' ', statements)}";
    }

    private RaceBoard BuildBoard(ImmutableArray<ushort> choices) => new(narrator.Replay(choices)!);
}
