using Interview.Questions.Reading;

namespace Interview.Questions.Pictures;

/// <summary>A question's reference to the drawing in a guide that explains its answer.</summary>
/// <param name="Topic">The guide's topic.</param>
/// <param name="Name">An SVG file's name, or a fence's: <c>sequence</c> for the first, then <c>sequence 2</c>.</param>
/// <param name="Caption">What the drawing shows about this question.</param>
public sealed record GuideDrawing(string Topic, string Name, string Caption, int Line)
{
    internal const string Key = "drawing";

    /// <summary>Whether it draws the system with the correct fix, instead of as the question describes it.</summary>
    public bool ShowsFix { get; init; }

    /// <summary>Returns null if the question names no drawing.</summary>
    internal static GuideDrawing? Read(Fields question, FaultList faults)
    {
        if (question.Map(Key) is not { } map)
        {
            return null;
        }

        var fields = new Fields(map, faults, ["guide", "name", "caption", ShownFix.Key]);
        var topic = fields.OptionalText("guide") ?? question.FindText("topic")?.Value ?? "";
        return new GuideDrawing(topic, fields.Text("name"), fields.Text("caption"), question.LineOf(Key))
        {
            ShowsFix = ShownFix.Read(fields, faults),
        };
    }

    /// <summary>Returns null if the guide or its drawing is gone.</summary>
    internal DocumentPart? Find(BankContent content) =>
        ListInGuide(content).FirstOrDefault(drawing => drawing.Name == Name).Part;

    internal void Check(BankContent content, FaultList faults)
    {
        var names = ListInGuide(content).Select(drawing => drawing.Name).ToList();
        if (!names.Contains(Name, StringComparer.Ordinal))
        {
            var advice = names.Count == 0 ? "Name a guide that has one." : $"It has: {string.Join(", ", names)}.";
            faults.Add(Line, $"The guide \"{Topic}\" has no drawing \"{Name}\".", advice);
        }
    }

    private static string? GetName(DocumentPart part) => part switch
    {
        DrawingPart drawing => Path.GetFileNameWithoutExtension(drawing.Path),
        SequencePart => "sequence",
        FlowPart => "flow",
        _ => null,
    };

    private IEnumerable<(string Name, DocumentPart Part)> ListInGuide(BankContent content)
    {
        var parts = content.Guides.Find(Topic)?.Guide?.Parts ?? [];
        foreach (var group in parts.GroupBy(GetName, StringComparer.Ordinal).Where(group => group.Key is not null))
        {
            foreach (var (index, part) in group.Index())
            {
                yield return (index == 0 ? group.Key! : $"{group.Key} {index + 1}", part);
            }
        }
    }
}
