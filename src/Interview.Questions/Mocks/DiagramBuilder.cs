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
        if (Find(name) < 0)
        {
            _parts.Add(new DiagramPart(name, shape, []));
        }

        var index = Find(name);
        _parts[index] = _parts[index] with { Mentions = With(_parts[index].Mentions, note, isBroken) };
        return index;
    }

    /// <summary>Adds an arrow to the current step. An existing arrow keeps its style.</summary>
    public void AddArrow(DiagramArrow arrow, string label = "", bool isBroken = false)
    {
        var index = _arrows.FindIndex(known => (known.From, known.To) == (arrow.From, arrow.To)
            || (known.IsTwoWay && (known.To, known.From) == (arrow.From, arrow.To)));
        if (index < 0)
        {
            index = _arrows.Count;
            _arrows.Add(arrow);
        }

        _arrows[index] = _arrows[index] with { Mentions = With(_arrows[index].Mentions, label, isBroken) };
    }

    public MockDiagram Build() => new([.. _parts], [.. _arrows], [.. _steps]);

    /// <summary>Adds a mention, merging it with any earlier mention in the current step.</summary>
    private ImmutableArray<DiagramMention> With(ImmutableArray<DiagramMention> known, string words, bool isBroken)
    {
        if (known is [.. var earlier, var last] && last.Step == _steps.Count - 1)
        {
            return earlier.Add(new(last.Step, words.Length > 0 ? words : last.Words, isBroken || last.IsBroken));
        }

        return known.Add(new(_steps.Count - 1, words, isBroken));
    }
}
