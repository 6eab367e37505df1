using System.Xml.Linq;
using Interview.Simulation.Races;
using static Interview.Playback.Races.Html;

namespace Interview.Playback.Races;

/// <summary>A race's part of a widget frame. It's rendered once, for both the page and its script.</summary>
/// <param name="Board">The cards, and the buttons that step through them.</param>
/// <param name="Tiles">Every order.</param>
/// <param name="Script">What to type into real terminals.</param>
/// <param name="Confirmation">Names the real systems that the tests replay this program on, if any.</param>
public sealed record RaceMarkup(string Board, string Tiles = "", string Script = "", string Confirmation = "")
{
    public static RaceMarkup Create(RaceView view, Func<string, string>? rename = null) => new(
        Render([new RaceBoardWriter(view.Board) { View = view, CanMove = true }.Write(), WriteToolbar(view)], rename),
        Render(new RaceTilesWriter(view).Write(), rename),
        Render(RaceScriptWriter.Write(view.Run), rename),
        DescribeConfirmation(view));

    internal static RaceMarkup CreateReadOnly(RaceView view, Func<string, string>? rename = null) =>
        new(RenderWithNames(new RaceBoardWriter(view.Board) { View = view }.Write(), rename ?? (text => text)));

    private static string DescribeConfirmation(RaceView view)
    {
        if (view.IsExcerpt)
        {
            return "";
        }

        var systems = ConfirmedPrograms.Find(view.Race.Program);
        return systems is null ? "" : $"Confirmed on {systems}";
    }

    private static XElement WriteToolbar(RaceView view)
    {
        if (view.Selection.Step is { } step)
        {
            return Element(
                "div",
                "race-toolbar",
                Button("back", view.PreviousStep, "Back"),
                Element("b", null, $"Step {step} of {view.Run.Order.Count}"),
                Button("next", view.NextStep, view.NextStep.Step is null ? "Done" : "Next"));
        }

        var values = view.Board.Cards.SelectMany(card => card.Values).ToList();
        var hint = view.Moves.Any(move => move is not (null, null)) ? "Drag or tap a card to move it." : "";
        return Element(
            "div",
            "race-toolbar",
            Element("p", null, "Time runs down. ", Element("span", null, hint)),
            values.Exists(value => value.Writer is not null) ? Element("small", "race-pending", "not committed") : null,
            values.Exists(value => value.Holder is not null) ? Element("small", "race-locked", "locked") : null,
            Button("next", view.NextStep, "Play"));
    }
}
