using System.Buffers.Binary;
using System.Text;
using System.Text.RegularExpressions;

namespace Interview.Questions.Scripts.Matching;

/// <summary>
/// The word and subword embeddings in <c>interviewer/vectors.bin</c>. The file has one word per line, a blank line, and
/// then a 32-bit float scale and 128 signed bytes per word.
/// </summary>
public sealed partial class WordVectors
{
    internal const int Size = 128;

    private const int EntrySize = sizeof(float) + Size;
    private const int MaxPieceLength = 20;

    private readonly Dictionary<string, int> _entryOffsets = [with(StringComparer.Ordinal)];
    private readonly byte[] _file;

    private WordVectors(byte[] file)
    {
        _file = file;
    }

    /// <summary>An empty set of embeddings.</summary>
    internal static WordVectors None { get; } = new([]);

    /// <summary>Parses the file, or returns null if its format is invalid.</summary>
    internal static WordVectors? Read(byte[] file)
    {
        var end = file.AsSpan().IndexOf("\n\n"u8);
        if (end < 0)
        {
            return null;
        }

        var words = Encoding.UTF8.GetString(file, 0, end).Split('\n');
        var vectorsStart = end + 2;
        if (file.Length != vectorsStart + ((long)words.Length * EntrySize))
        {
            return null;
        }

        var vectors = new WordVectors(file);
        foreach (var (index, word) in words.Index())
        {
            vectors._entryOffsets[word] = vectorsStart + (index * EntrySize);
        }

        return vectors;
    }

    /// <summary>Determines whether a whole word has an embedding.</summary>
    internal bool Has(string word) => _entryOffsets.ContainsKey(word);

    /// <summary>Returns the normalized sum of a text's word vectors, or zeros if no word is known.</summary>
    public float[] Embed(string text)
    {
        var sum = new float[Size];
        foreach (var start in Word.Matches(text).SelectMany(word => Tokenize(word.Value)))
        {
            var scale = BinaryPrimitives.ReadSingleLittleEndian(_file.AsSpan(start));
            for (var i = 0; i < Size; i++)
            {
                sum[i] += scale * (sbyte)_file[start + sizeof(float) + i];
            }
        }

        var length = MathF.Sqrt(Algebra.Dot(sum, sum));
        return length > 0 ? Array.ConvertAll(sum, value => value / length) : sum;
    }

    /// <summary>Splits a word into the longest known subwords, as WordPiece does, and returns their offsets.</summary>
    private IEnumerable<int> Tokenize(string word)
    {
        var position = 0;
        while (position < word.Length)
        {
            var continuationMark = position > 0 ? "##" : "";
            var length = Math.Min(MaxPieceLength, word.Length - position);
            var start = 0;
            while (length > 0
                && !_entryOffsets.TryGetValue($"{continuationMark}{word.AsSpan(position, length)}", out start))
            {
                length--;
            }

            if (length > 0)
            {
                yield return start;
            }

            position += Math.Max(1, length);
        }
    }

    [GeneratedRegex("[a-z]+|[0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Word { get; }
}
