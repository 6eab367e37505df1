using Google.Protobuf;

namespace Interview.Exchange.Limits;

/// <summary>Reads a message of Protocol Buffers without its schema.</summary>
internal static class Protobuf
{
    /// <summary>Returns the strings and nested messages that have a field number, in order.</summary>
    /// <exception cref="UnreadableException">The message is malformed.</exception>
    public static List<byte[]> ReadBytes(byte[] message, int field) =>
        Read(message, field, WireFormat.WireType.LengthDelimited, input => input.ReadBytes().ToByteArray());

    /// <summary>Returns the integers that have a field number, in order.</summary>
    /// <exception cref="UnreadableException">The message is malformed.</exception>
    public static List<ulong> ReadNumbers(byte[] message, int field) =>
        Read(message, field, WireFormat.WireType.Varint, input => input.ReadUInt64());

    private static List<T> Read<T>(byte[] message, int field, WireFormat.WireType type, Func<CodedInputStream, T> read)
    {
        var values = new List<T>();
        using var input = new CodedInputStream(message);
        try
        {
            while (!input.IsAtEnd)
            {
                if (input.ReadTag() == WireFormat.MakeTag(field, type))
                {
                    values.Add(read(input));
                }
                else
                {
                    input.SkipLastField();
                }
            }
        }
        catch (InvalidProtocolBufferException)
        {
            throw new UnreadableException("A list in this file is damaged.");
        }

        return values;
    }
}
