using System.Numerics;

namespace Interview.Simulation.Histories;

/// <summary>Bit-packed counts of each process's placed operations.</summary>
internal sealed class ProcessCounts
{
    private const int BitsInWord = 64;

    /// <summary>Each counter's word index, and its lowest bit within that word.</summary>
    private readonly (int Word, ulong One)[] _places;
    private readonly ulong[] _words;

    /// <summary>Gives each process its bits.</summary>
    /// <param name="maxCounts">Each process's total number of operations.</param>
    public ProcessCounts(IReadOnlyList<int> maxCounts)
    {
        _places = new (int, ulong)[maxCounts.Count];
        var word = 0;
        var bit = 0;
        for (var process = 0; process < maxCounts.Count; process++)
        {
            var bits = BitOperations.Log2((uint)maxCounts[process]) + 1;
            if (bit + bits > BitsInWord)
            {
                word++;
                bit = 0;
            }

            _places[process] = (word, 1UL << bit);
            bit += bits;
        }

        _words = new ulong[word + 1];
    }

    /// <summary>The canonical encoding of the counts.</summary>
    public ReadOnlySpan<ulong> Words => _words;

    public void Increase(int process) => _words[_places[process].Word] += _places[process].One;

    public void Decrease(int process) => _words[_places[process].Word] -= _places[process].One;
}
