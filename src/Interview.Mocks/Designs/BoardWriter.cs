using System.Text.Json;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Mocks;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>Writes a whiteboard's JSON, with no more than a user draws.</summary>
public static class BoardWriter
{
    private const int BoxWidth = 132;
    private const int BoxHeight = 66;
    private const int BoxSpacing = 220;

    /// <summary>The drawing that a challenge starts from.</summary>
    public static string Starter { get; } = DrawingFields.Apply(
        Write(["Client -> Server -> Database"], answer: null),
        [new("run.copies.b2", "1"), new("run.shards.b3", "1"), new("run.copies.b3", "1")]);

    /// <summary>Draws chains of labels, such as <c>Browser -> API -> Postgres</c>.</summary>
    internal static string Write(IEnumerable<string> chains, string? answer, Func<string, string?>? getShape = null)
    {
        var paths = chains.Select(chain => chain.Split("->", StringSplitOptions.TrimEntries)).ToList();
        var labels = paths.SelectMany(path => path).Distinct(StringComparer.Ordinal).ToList();
        var boxes = labels.Select((text, index) => new
        {
            id = GetId(text),
            x = index * BoxSpacing,
            y = 0,
            w = BoxWidth,
            h = BoxHeight,
            text,
            shape = getShape?.Invoke(text),
        });
        var arrows = paths.SelectMany(path => path.Zip(path.Skip(1)))
            .Distinct()
            .Select(pair => new { from = GetId(pair.First), to = GetId(pair.Second) });
        return DrawingFields.Apply(
            JsonSerializer.Serialize(new { boxes, arrows }),
            [new(DrawingFields.Prefix + DrawingFields.Answer, answer ?? "")]);

        string GetId(string label) => $"b{labels.IndexOf(label) + 1}";
    }

    internal static string WriteWorkedDesign(MockWorkload workload) => Write(
        workload.Worked.Arrows.Select(arrow => $"{arrow.From} -> {arrow.To}"),
        workload.Worked.Choice ?? MockWorkload.LanesAnswer,
        name => workload.Worked.Find(name)?.Kind switch
        {
            BoxKind.Database or BoxKind.Series or BoxKind.Objects => BoardShapes.Database,
            BoxKind.Queue => BoardShapes.Queue,
            BoxKind.Cache => BoardShapes.Cache,
            _ => null,
        });
}
