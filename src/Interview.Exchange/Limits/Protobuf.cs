using System.Collections.Immutable;

namespace Interview.Exchange.Limits;

/// <summary>Reads the fields of a message of Protocol Buffers (protobuf.dev, "Encoding").</summary>
internal static class Protobuf
{
    private const int Varint = 0;
    private const int Fixed64 = 1;
    private const int WithLength = 2;
    private const int Fixed32 = 5;

    /// <summary>Returns the fields in order, skipping fixed-width ones.</summary>
    /// <exception cref="UnreadableException">The message is malformed.</exception>
    public static ImmutableArray<ProtobufField> ReadFields(ReadOnlySpan<byte> message)
    {
        var fields = ImmutableArray.CreateBuilder<ProtobufField>();
        while (!message.IsEmpty)
        {
            // A tag's lowest three bits are the wire type, and the rest is the field's number.
            var tag = ReadVarint(ref message);
            var name = (int)(tag >> 3);
            var wireType = (int)(tag & 0b111);
            switch (wireType)
            {
                case Varint:
                    fields.Add(new ProtobufField(name, ReadVarint(ref message), []));
                    break;
                case WithLength:
                    var length = ReadVarint(ref message);
                    fields.Add(new ProtobufField(name, length, Take(ref message, length).ToArray()));
                    break;
                case Fixed64:
                    Take(ref message, 8);
                    break;
                case Fixed32:
                    Take(ref message, 4);
                    break;
                default:
                    throw Damaged();
            }
        }

        return fields.ToImmutable();
    }

    // Each byte holds seven bits of the number, lowest first. Its high bit is set if more bytes follow.
    private static ulong ReadVarint(ref ReadOnlySpan<byte> message)
    {
        const int Bits = 64;
        var number = 0UL;
        for (var shift = 0; shift < Bits; shift += 7)
        {
            var next = Take(ref message, 1)[0];
            number |= (ulong)(next & 0x7F) << shift;
            if (next < 0x80)
            {
                return number;
            }
        }

        throw Damaged();
    }

    private static ReadOnlySpan<byte> Take(ref ReadOnlySpan<byte> message, ulong length)
    {
        if (length > (ulong)message.Length)
        {
            throw Damaged();
        }

        var taken = message[..(int)length];
        message = message[(int)length..];
        return taken;
    }

    private static UnreadableException Damaged() => new("A list in this file is damaged.");
}

/// <summary>A field of a message.</summary>
/// <param name="Name">Its number in the message.</param>
/// <param name="Value">Its value, or the length of its bytes.</param>
/// <param name="Bytes">Its bytes; empty for a number.</param>
internal sealed record ProtobufField(int Name, ulong Value, byte[] Bytes);
