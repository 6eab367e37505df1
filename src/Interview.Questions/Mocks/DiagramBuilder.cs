using System.Collections.Immutable;

namespace Interview.Questions.Mocks;

/// <summary>Collects the parts and arrows of a diagram, step by step.</summary>
internal sealed class DiagramBuilder
{
    private readonly List<DiagramPart> _parts = [];
    private readonly List<DiagramArrow> _arrows = [];
    private readonly List<DiagramStep> _steps = [];

    public IReadOnlyList<DiagramPart> Parts => _parts;

    public IReadOnlyList<DiagramStep> Steps => _steps;

    /// <summary>Begins a step: all that is added from now on belongs to it.</summary>
    public void Begin(int stage, int item, string title) => _steps.Add(new DiagramStep(stage, item, title, []));

    /// <summary>Adds a sentence to the step's words.</summary>
    public void AddSentence(string sentence) =>
        _steps[^1] = _steps[^1] with { Sentences = [.. _steps[^1].Sentences, sentence] };

    /// <summary>Returns a part's index by case-insensitive name, or -1 if there is none.</summary>
    public int Find(string name) =>
        _parts.FindIndex(part => part.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Adds a part to the current step and returns its index. An existing part keeps its shape.</summary>
    public int AddPart(string name, PartShape shape, string note = "", bool isBroken = false)
    {
        var index = Find(name);
        if (index < 0)
        {
            index = _parts.Count;
            _parts.Add(new DiagramPart(name, shape, []));
        }

        _parts[index] = _parts[index] with { Mentions = AddMention(_parts[index].Mentions, note, isBroken) };
        return index;
    }

    /// <summary>Adds an arrow to the current step. An existing arrow keeps its style.</summary>
    public void AddArrow(DiagramArrow arrow, string label = "", bool isBroken = false)
    {
        var index = _arrows.FindIndex(known => Connects(known, arrow.From, arrow.To));
        if (index < 0)
        {
            index = _arrows.Count;
            _arrows.Add(arrow);
        }

        _arrows[index] = _arrows[index] with { Mentions = AddMention(_arrows[index].Mentions, label, isBroken) };
    }

    public MockDiagram Build() => new([.. _parts], [.. _arrows], [.. _steps]);

    private static bool Connects(DiagramArrow arrow, int from, int to)
    {
        var pointsForward = arrow.From == from && arrow.To == to;
        var pointsBack = arrow.From == to && arrow.To == from;
        return pointsForward || (arrow.IsTwoWay && pointsBack);
    }

    /// <summary>Adds a mention, merging it with any earlier mention in the current step.</summary>
    private ImmutableArray<DiagramMention> AddMention(
        ImmutableArray<DiagramMention> mentions, string words, bool isBroken)
    {
        var step = _steps.Count - 1;
        var last = mentions.LastOrDefault();
        if (last is null || last.Step != step)
        {
            return mentions.Add(new DiagramMention(step, words, isBroken));
        }

        var merged = new DiagramMention(step, words.Length > 0 ? words : last.Words, isBroken || last.IsBroken);
        return mentions.SetItem(mentions.Length - 1, merged);
    }
}
