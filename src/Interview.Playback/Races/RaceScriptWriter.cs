using System.Xml.Linq;
using Interview.Simulation.Races;
using static Interview.Playback.Races.Html;

namespace Interview.Playback.Races;

/// <summary>Writes a run's script as numbered steps, each in its client's lane.</summary>
internal static class RaceScriptWriter
{
    /// <summary>Returns nothing if no real system can run the program.</summary>
    public static IEnumerable<XElement> Write(RaceRun run)
    {
        var script = RaceScript.Create(run);
        if (script is null)
        {
            return [];
        }

        var steps = script.Steps.Select((step, index) => WriteStep(step, index + 1, run.Program.GetName(step.Thread)));
        return
        [
            Element("p", null, script.Instructions),
            Element("ol", null, Attribute("style", $"--lanes:{run.Program.Threads.Length}"), steps),
        ];
    }

    private static XElement WriteStep(ScriptStep step, int number, string client) => Element(
        "li",
        null,
        Attribute("data-client", step.Thread),
        Element("b", null, $"{number}. {client}, in {step.Terminal}"),
        step.Command.Length == 0
            ? null
            : Element("button", null, Attribute("type", "button"), "Copy", ScreenReaderText($" step {number}")),
        Element("pre", null, Element("code", null, step.Command), Element("samp", null, step.Output)));
}
