using System.Security.Cryptography;
using System.Text.Json;
using Interview.Mocks.Whiteboards;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>What a user adds to a drawing for its run: the answer to the task's question, and corrections.</summary>
/// <remarks>A correction's value has a hash of its box's label, so it stops applying once the box is renamed.</remarks>
public static class DrawingFields
{
    /// <summary>Precedes a field's name in a form.</summary>
    public const string Prefix = "run.";

    public const string Answer = "choice";

    /// <summary>The value of a control that corrects nothing.</summary>
    public const string AsRead = "auto";

    private const int MaxLength = 100;
    private const int LabelHashLength = 8;

    /// <summary>Overlays posted fields on a board's JSON. Later ones win, and invalid ones have no effect.</summary>
    internal static string Apply(string drawing, IEnumerable<KeyValuePair<string, string>> fields)
    {
        var run = new Dictionary<string, string?>(Whiteboard.Parse(drawing).Confirmations, StringComparer.Ordinal);
        foreach (var (name, value) in fields.Where(field => field.Key.StartsWith(Prefix, StringComparison.Ordinal)))
        {
            if (value is null or "" or AsRead)
            {
                run.Remove(name[Prefix.Length..]);
            }
            else if (name.Length <= MaxLength && value.Length <= MaxLength)
            {
                run[name[Prefix.Length..]] = value;
            }
        }

        try
        {
            var board = JsonSerializer.Deserialize<Dictionary<string, object>>(drawing is "" ? "{}" : drawing) ?? [];
            if (run.Count == 0 && !board.ContainsKey("run"))
            {
                return drawing;
            }

            board["run"] = run;
            return JsonSerializer.Serialize(board);
        }
        catch (JsonException)
        {
            return drawing;
        }
    }

    public static string GetKindField(DesignBox box) => $"kind.{box.Id}";

    public static string GetShardedField(DesignBox box) => $"sharded.{box.Id}";

    public static string GetHomeField(Flow flow) => $"home.{flow.Id}";

    public static string FormatHome(DesignBox box) => $"{box.Id}:{Hash(box.Name)[..LabelHashLength]}";

    public static string FormatKind(DesignBox box) => $"{(box.IsSingleServer ? "Single" : box.Kind)}:{FormatHome(box)}";

    /// <summary>Lists a box as each thing that it could be corrected to.</summary>
    public static IEnumerable<DesignBox> ListKinds(DesignBox box)
    {
        foreach (var kind in Enum.GetValues<BoxKind>())
        {
            yield return new DesignBox(box.Id, box.Name, kind);
            if (kind == BoxKind.Database)
            {
                yield return new DesignBox(box.Id, box.Name, kind) { IsSingleServer = true };
            }
        }
    }

    /// <summary>Hashes all that a run reads: the boxes, arrows, and notes, without positions, and the setup.</summary>
    internal static string Hash(Whiteboard board, object? setup)
    {
        var labels = board.Arrows.Select(arrow => $"{arrow.From.Id} {arrow.To.Id} {arrow.Text}");
        var notes = board.Texts.Select(text => text.Name).Concat(labels).Order(StringComparer.Ordinal);
        return Hash(new
        {
            Boxes = board.Boxes.Select(box => $"{box.Id} {box.Shape} {box.Name}").Order(StringComparer.Ordinal),
            Arrows = board.Arrows.Select(arrow => $"{arrow.From.Id} {arrow.To.Id}").Order(StringComparer.Ordinal),
            Setup = new { Notes = notes, Setup = setup },
        });
    }

    private static string Hash(object value) =>
        Convert.ToHexString(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(value)));
}
