using System.Xml.Linq;
using Interview.Questions.Runs;
using static Interview.Playback.Races.Html;

namespace Interview.Playback.Races;

/// <summary>Writes the steps that a question's <c>situation</c> lists, as a board without results.</summary>
internal static class RaceSituationWriter
{
    /// <summary>Grid rows count from 1, and the first has the headings.</summary>
    private const int FirstCardRow = 2;

    public static XElement Write(IReadOnlyList<SituationStep> steps)
    {
        var parties = steps.Select(step => step.Party).Distinct(StringComparer.Ordinal).ToList();
        var leftLanes = parties.Count / 2;

        // Parties that are listed one after the other don't take turns, so the picture mustn't suggest an order.
        var turns = 1 + steps.Zip(steps.Skip(1)).Count(pair => pair.First.Party != pair.Second.Party);
        var isSideBySide = turns == parties.Count;
        return Element(
            "div",
            "race-board",
            Attribute("role", "group"),
            Attribute("aria-label", "The clients, before anything has run"),
            Attribute("style", $"--left:{leftLanes};--right:{parties.Count - leftLanes};--values:1"),
            Attribute("data-crowded", parties.Count > 2),
            parties.Select((name, party) => Element("b", "race-client", Place(party, row: 1), name)),
            steps.Select(WriteCard));

        XElement WriteCard(SituationStep step, int index)
        {
            var cardsAbove = isSideBySide ? steps.Take(index).Count(other => other.Party == step.Party) : index;
            return Element(
                "p",
                "race-card race-planned",
                Place(parties.IndexOf(step.Party), FirstCardRow + cardsAbove),
                ScreenReaderText($"{step.Party}: "),
                Element("span", null, step.Action));
        }
    }

    private static XAttribute?[] Place(int party, int row) =>
        [Attribute("style", $"grid-row:{row}"), Attribute("data-client", party)];
}
