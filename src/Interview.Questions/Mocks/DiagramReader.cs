using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Interview.Questions.Reading;

namespace Interview.Questions.Mocks;

/// <summary>Reads the lines of a mock interview's diagram.</summary>
/// <param name="stages">The name of each stage, and how many questions or list items it has.</param>
/// <param name="faults">Collects the errors.</param>
internal sealed partial class DiagramReader(ImmutableArray<(string Name, int Items)> stages, FaultList faults)
{
    // These limits keep a diagram readable on a phone, in three columns.
    private const int MaxParts = 15;
    private const int MaxWordLength = 13;
    private const int MaxNameLength = 24;
    private const int MaxNoteLength = 16;

    private readonly DiagramBuilder _diagram = new();
    private readonly List<int> _partLines = [];
    private readonly List<int> _stepLines = [];
    private int _line;

    [GeneratedRegex(
        @"^\[(?<stage>[^\]]*?)( (?<item>[0-9]{1,3}))?\](?<title>.*)$", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex HeadingRegex { get; }

    [GeneratedRegex(@"(?<sign><->|->|~>)", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex ArrowRegex { get; }

    [GeneratedRegex(@"^(?<name>[^()<>\[\]]+)(\((?<shape>[^()]*)\))?$", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex BoxRegex { get; }

    /// <summary>Parses the diagram, and reports each invalid line.</summary>
    /// <param name="firstLine">The line of the file at which the text begins.</param>
    /// <param name="text">The content of the fenced block.</param>
    public MockDiagram Read(int firstLine, string text)
    {
        foreach (var (index, line) in text.Split('\n', StringSplitOptions.TrimEntries).Index())
        {
            _line = firstLine + index;
            if (HeadingRegex.Match(line) is { Success: true } heading)
            {
                ReadStep(heading);
            }
            else if (line.Length > 0)
            {
                ReadLine(line);
            }
        }

        var diagram = _diagram.Build();
        CheckWhole(diagram, firstLine - 1);
        return diagram;
    }

    private void ReadStep(Match heading)
    {
        var name = heading.Groups["stage"].Value;
        var title = heading.Groups["title"].Value.Trim();
        var item = heading.Groups["item"] is { Success: true } number
            ? int.Parse(number.Value, CultureInfo.InvariantCulture)
            : 0;
        var names = stages.Select(stage => stage.Name).ToList();
        var stage = names.IndexOf(name);
        if (stage < 0)
        {
            AddFault($"There is no stage \"{name}\".", $"Write one of: {string.Join(", ", names)}.");
        }
        else if (item > stages[stage].Items)
        {
            AddFault($"\"{name}\" has no question or list item {item}.", $"It has {stages[stage].Items}.");
        }
        else if (!ComesAfterLastStep(stage, item))
        {
            AddFault("This step doesn't come after the one above it.", "Write the steps in the order of the text.");
        }
        else if (title.Length == 0)
        {
            AddFault("This step has no title.", "Say what it shows, after the bracket.");
        }

        _diagram.Begin(stage, item, title);
        _stepLines.Add(_line);
    }

    private bool ComesAfterLastStep(int stage, int item)
    {
        if (_diagram.Steps.Count == 0)
        {
            return true;
        }

        var last = _diagram.Steps[^1];
        return stage > last.Stage || (stage == last.Stage && item > last.Item);
    }

    private void ReadLine(string line)
    {
        if (_diagram.Steps.Count == 0)
        {
            AddFault(
                "This line isn't part of a step.", $"Begin with a line such as \"[{stages[0].Name}] Who uses it\".");
            return;
        }

        var isBroken = line.StartsWith('!');
        var halves = line.TrimStart('!', ' ').Split(':', 2, StringSplitOptions.TrimEntries);
        var words = halves.ElementAtOrDefault(1) ?? "";
        var (boxes, signs) = SplitPath(halves[0]);
        if (!boxes.All(box => box.Success))
        {
            AddFault(
                "This line of the diagram is neither a part nor a path.",
                "Write \"Name (shape): note\", or \"A -> B ~> C: label\".");
            return;
        }

        if (words.Length > MaxNoteLength)
        {
            AddFault($"\"{words}\" is too long for a phone.", $"Use {MaxNoteLength} characters at most.");
        }

        var parts = boxes.Length == 1
            ? [ReadPart(boxes[0], words, isBroken)]
            : boxes.Select(box => ReadPart(box)).ToArray();
        AddArrows(parts, signs, words, isBroken);
        _diagram.AddSentence(DescribeLine(parts, signs, words, isBroken));
    }

    /// <summary>Splits a path such as <c>A -> B ~> C</c> into its boxes and the arrow signs between them.</summary>
    private static (Match[] Boxes, string[] Signs) SplitPath(string path)
    {
        // The pattern captures the signs, so the pieces alternate between boxes and signs.
        var pieces = ArrowRegex.Split(path);
        var boxes = pieces.Where((_, index) => int.IsEvenInteger(index)).Select(box => BoxRegex.Match(box.Trim()));
        var signs = pieces.Where((_, index) => int.IsOddInteger(index));
        return ([.. boxes], [.. signs]);
    }

    /// <summary>Adds a path's arrows. Only the last one gets the label, and only it can be broken.</summary>
    private void AddArrows(int[] parts, string[] signs, string label, bool isBroken)
    {
        foreach (var (index, sign) in signs.Index())
        {
            var arrow = new DiagramArrow(
                parts[index], parts[index + 1], IsDashed: sign == "~>", IsTwoWay: sign == "<->", Mentions: []);
            if (arrow.From == arrow.To)
            {
                AddFault("An arrow can't point at its own part.", "Say it in the part's note.");
            }

            if (index == signs.Length - 1)
            {
                _diagram.AddArrow(arrow, label, isBroken);
            }
            else
            {
                _diagram.AddArrow(arrow);
            }
        }
    }

    private int ReadPart(Match box, string note = "", bool isBroken = false)
    {
        var name = box.Groups["name"].Value.Trim();
        var declaredShape = box.Groups["shape"];
        var shape = Enum.GetValues<PartShape>().FirstOrDefault(known => Word(known) == declaredShape.Value);
        var index = _diagram.Find(name);
        if (declaredShape.Success && Word(shape) != declaredShape.Value)
        {
            var shapes = string.Join(", ", Enum.GetValues<PartShape>().Select(Word));
            AddFault($"There is no shape \"{declaredShape.Value}\".", $"Write one of: {shapes}.");
        }
        else if (declaredShape.Success && index >= 0 && _diagram.Parts[index].Shape != shape)
        {
            AddFault($"\"{name}\" has a different shape above.", "Give the shape where the part first appears.");
        }

        if (index < 0)
        {
            _partLines.Add(_line);
        }

        return _diagram.AddPart(name, shape, note, isBroken);
    }

    private string DescribeLine(int[] parts, string[] signs, string words, bool isBroken)
    {
        var sentence = new StringBuilder();
        if (isBroken)
        {
            sentence.Append("Trouble at ");
        }

        sentence.Append(DescribePart(parts[0]));
        foreach (var (sign, part) in signs.Zip(parts.Skip(1)))
        {
            sentence.Append(DescribeArrow(sign)).Append(DescribePart(part));
        }

        if (words.Length > 0)
        {
            sentence.Append(": ").Append(words);
        }

        return sentence.ToString();
    }

    private static string DescribeArrow(string sign) => sign switch
    {
        "<->" => " to and from ",
        "~>" => ", in the background, to ",
        _ => " to ",
    };

    /// <summary>Names a part, and adds its shape in the step that introduces it, unless that's obvious.</summary>
    private string DescribePart(int index)
    {
        var part = _diagram.Parts[index];
        var wasIntroduced = part.Mentions[0].Step < _diagram.Steps.Count - 1;
        var isShapeObvious = part.Shape is PartShape.Service or PartShape.Client
            || part.Name.Contains(Word(part.Shape), StringComparison.OrdinalIgnoreCase);
        return wasIntroduced || isShapeObvious ? part.Name : $"{part.Name} ({Word(part.Shape)})";
    }

    private void CheckWhole(MockDiagram diagram, int line)
    {
        if (diagram.Parts.Length is 0 or > MaxParts)
        {
            faults.Add(line, $"The diagram has {diagram.Parts.Length} parts.", $"Draw 2 to {MaxParts}.");
        }

        foreach (var (index, part) in diagram.Parts.Index())
        {
            _line = _partLines[index];
            if (part.Name.Length > MaxNameLength || part.Name.Split(' ').Any(word => word.Length > MaxWordLength))
            {
                AddFault(
                    $"\"{part.Name}\" is too long for a phone.",
                    $"Use {MaxNameLength} characters at most, and {MaxWordLength} for a word.");
            }
            else if (!diagram.Arrows.Any(arrow => arrow.From == index || arrow.To == index))
            {
                AddFault($"No arrow leads to or from \"{part.Name}\".", "Connect it, or check its spelling.");
            }
        }

        foreach (var (index, _) in diagram.Steps.Index().Where(step => step.Item.Sentences.IsEmpty))
        {
            faults.Add(_stepLines[index], "This step shows nothing.", "Write its parts or paths below it.");
        }
    }

    private static string Word(PartShape shape) => shape.ToString().ToLowerInvariant();

    private void AddFault(string problem, string advice) => faults.Add(_line, problem, advice);
}
