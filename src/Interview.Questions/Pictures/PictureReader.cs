using System.Collections.Immutable;
using Interview.Questions.Reading;
using Interview.Questions.Rendering;
using Interview.Simulation.Programs;
using Interview.Simulation.Races;
using Markdig.Syntax;

namespace Interview.Questions.Pictures;

/// <summary>Reads a text-based diagram from a fenced code block.</summary>
internal static class PictureReader
{
    /// <summary>Parses a block as a diagram, or returns null if it isn't one.</summary>
    public static DocumentPart? Read(Block block, MarkdownBody body, FaultList faults)
    {
        if (block is not FencedCodeBlock code)
        {
            return null;
        }

        return code.Info switch
        {
            "sequence" => SequenceReader.Read(ReadLines(code, body, faults), faults),
            "flow" => FlowReader.Read(ReadLines(code, body, faults), faults),
            "race" => ReadRace(code, body, faults),
            _ => null,
        };
    }

    private static RacePart? ReadRace(FencedCodeBlock code, MarkdownBody body, FaultList faults)
    {
        var program = code.Lines.ToString();
        try
        {
            if (Race.Explore(ProgramText.Parse(program)) is not null)
            {
                return new RacePart(program);
            }

            faults.Add(body.LineOf(code), $"The race has over {Race.MaxStates} states.", "Use fewer threads or steps.");
        }
        catch (FormatException invalid)
        {
            faults.Add(body.LineOf(code), $"The race isn't valid. {invalid.Message}", "Try it at /try/programs.");
        }

        return null;
    }

    private static ImmutableArray<PictureLine> ReadLines(FencedCodeBlock code, MarkdownBody body, FaultList faults)
    {
        var fenceLine = body.LineOf(code);
        ImmutableArray<PictureLine> lines =
        [
            .. code.Lines.ToString().Split('\n').Index()
                .Where(line => !string.IsNullOrWhiteSpace(line.Item))
                .Select(line => PictureLine.Of(fenceLine + 1 + line.Index, line.Item)),
        ];
        if (lines.IsEmpty)
        {
            faults.Add(fenceLine, $"The picture \"{code.Info}\" is empty.", "Write its lines, or remove it.");
        }

        return lines;
    }
}
