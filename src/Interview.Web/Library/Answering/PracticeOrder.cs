using System.Buffers.Binary;
using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Web.Library.Answering;

/// <summary>The order of options on a question's own page: the same for everybody, until the file changes.</summary>
internal static class PracticeOrder
{
    public static ImmutableArray<int> Compute(Question question)
    {
        var seed = BinaryPrimitives.ReadUInt64BigEndian(Convert.FromHexString(question.ContentHash));
        return OptionOrder.For(question, seed);
    }
}
