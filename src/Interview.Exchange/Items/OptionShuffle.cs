using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Interview.Questions;

namespace Interview.Exchange.Items;

/// <summary>Shuffles options for export, because authors put the correct one first.</summary>
/// <remarks>The ID seeds the shuffle, so exports are repeatable.</remarks>
internal static class OptionShuffle
{
    /// <summary>A choice with its options in another order; any other kind stays as it is.</summary>
    public static Item Shuffle(Item item)
    {
        if (!item.IsChoice || item.KeepsOrder || item.RefersToPositions)
        {
            return item;
        }

        var seed = BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(item.Id)));
        var order = OptionOrder.Shuffled(seed, item.Parts.Length);
        return item with { Parts = [.. order.Select(index => item.Parts[index])] };
    }
}
