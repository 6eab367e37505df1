using Interview.Simulation.Clocks;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Clocks;

/// <summary>
/// A random script whose causal edges are stored separately, so that tests can check them independently.
/// </summary>
internal sealed class RandomScript
{
    private readonly List<string>[] _written;
    private readonly List<(string From, string To)> _arrows = [];

    public RandomScript(ulong seed)
    {
        var random = new Xoshiro256(seed);
        _written = [.. Enumerable.Range(0, 2 + random.Below(3)).Select(_ => new List<string>())];
        var last = new string?[_written.Length];
        var sent = new List<(string Message, string Event)>();
        for (var i = 0; i < _written.Length || i < 12; i++)
        {
            var process = i < _written.Length ? i : random.Below(_written.Length);
            var (name, text) = ($"e{i}", $"e{i}@{1 + random.Below(20)}");
            if (last[process] is { } before)
            {
                _arrows.Add((before, name));
            }

            last[process] = name;
            var kind = random.Below(3);
            if (kind == 0)
            {
                sent.Add(($"m{i}", name));
                text += $"(send m{i})";
            }
            else if (kind == 1 && sent.Count > 0)
            {
                var (message, sending) = sent[random.Below(sent.Count)];
                _arrows.Add((sending, name));
                text += $"(receive {message})";
            }

            _written[process].Add(text);
        }
    }

    public string Text => string.Join("; ", _written.Select((events, i) => $"P{i + 1}: {string.Join(", ", events)}"));

    /// <summary>Returns the transitive closure of the edges, using Warshall's algorithm.</summary>
    public HashSet<(string From, string To)> Paths()
    {
        var script = EventScript.Parse(Text);
        var names = script.Events.Select(happened => happened.Name).ToArray();
        var paths = new HashSet<(string From, string To)>(_arrows);
        foreach (var middle in names)
        {
            foreach (var from in names.Where(from => paths.Contains((from, middle))).ToArray())
            {
                paths.UnionWith(names.Where(to => paths.Contains((middle, to))).Select(to => (from, to)));
            }
        }

        return paths;
    }
}
