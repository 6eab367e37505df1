using System.Buffers.Binary;
using System.Text;

namespace Interview.Benchmarks.Circuits;

/// <summary>Reads the text and listeners that a headless client needs from a Blazor render batch.</summary>
/// <remarks>
/// The last 20 bytes hold the offsets of five sections: updated components, frames, disposed component IDs, disposed
/// listener IDs, and strings. Each frame (a new element, attribute, or text) is 20 bytes: a type and its data. An
/// attribute (type 3) has the string indexes of its name and value, and a listener ID or 0. Text (type 2) and markup
/// (type 8) have a string index. An element is followed by its attributes, then its children. Each section starts with
/// a count, except the strings: that section is a table of offsets that runs up to the last 20 bytes, and each string
/// has a varint length prefix. All numbers are little-endian.
/// </remarks>
internal readonly ref struct RenderBatch(ReadOnlySpan<byte> bytes)
{
    private const int PartsBytes = 20;
    private const int FrameBytes = 20;
    private const int TextKind = 2;
    private const int AttributeKind = 3;

    private readonly ReadOnlySpan<byte> _bytes = bytes;

    /// <summary>The number of components that were rendered, even if nothing in them changed.</summary>
    public int ComponentCount => Int(Part(0));

    /// <summary>The new listeners in the order of the page, component by component.</summary>
    public List<Listener> NewListeners()
    {
        var found = new List<Listener>();
        foreach (var frame in ListFrames(AttributeKind))
        {
            if (Long(frame + 12) is var id and not 0)
            {
                found.Add(new Listener(Text(Int(frame + 4)), id));
            }
        }

        return found;
    }

    /// <summary>The value of the last new or changed attribute with a name, or null.</summary>
    public string? FindAttribute(string name)
    {
        string? value = null;
        foreach (var frame in ListFrames(AttributeKind))
        {
            if (Text(Int(frame + 4)) == name)
            {
                value = Text(Int(frame + 8));
            }
        }

        return value;
    }

    /// <summary>Whether any new text or markup contains some UTF-8 text.</summary>
    public bool Contains(ReadOnlySpan<byte> text) => _bytes.IndexOf(text) >= 0;

    /// <summary>The new texts in the order of the page, component by component.</summary>
    public List<string> NewTexts()
    {
        var texts = new List<string>();
        foreach (var frame in ListFrames(TextKind))
        {
            texts.Add(Text(Int(frame + 4)));
        }

        return texts;
    }

    /// <summary>Returns the IDs of the disposed listeners.</summary>
    public List<long> DisposedListeners()
    {
        var gone = new List<long>();
        var part = Part(3);
        for (var (id, left) = (part + sizeof(int), Int(part)); left > 0; left--, id += sizeof(long))
        {
            gone.Add(Long(id));
        }

        return gone;
    }

    /// <summary>The offsets of the frames of one type.</summary>
    private List<int> ListFrames(int kind)
    {
        var frames = new List<int>();
        var section = Part(1);
        for (var index = 0; index < Int(section); index++)
        {
            var frame = section + sizeof(int) + (index * FrameBytes);
            if (Int(frame) == kind)
            {
                frames.Add(frame);
            }
        }

        return frames;
    }

    private int Part(int number) => Int(_bytes.Length - PartsBytes + (number * sizeof(int)));

    private string Text(int number)
    {
        var at = Int(Part(4) + (number * sizeof(int)));
        var length = VarInt.Read(_bytes[at..], out var lengthBytes);
        return Encoding.UTF8.GetString(_bytes.Slice(at + lengthBytes, length));
    }

    private int Int(int at) => BinaryPrimitives.ReadInt32LittleEndian(_bytes[at..]);

    private long Long(int at) => BinaryPrimitives.ReadInt64LittleEndian(_bytes[at..]);
}
