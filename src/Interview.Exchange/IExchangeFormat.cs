using Interview.Exchange.Items;

namespace Interview.Exchange;

/// <summary>A format in which other programs hold questions.</summary>
internal interface IExchangeFormat
{
    /// <summary>The name behind <c>--format</c>.</summary>
    string Name { get; }

    /// <summary>The name for people.</summary>
    string Title { get; }

    /// <summary>The name for people of all versions that can be read.</summary>
    string Family => Title;

    /// <summary>The ending of a file that can be of this format only, such as <c>.gift</c>, or null.</summary>
    string? Ending { get; }

    /// <summary>What it can hold.</summary>
    Holding Holding { get; }

    /// <summary>Writes questions that were cut to <see cref="Holding"/>.</summary>
    void Write(IReadOnlyList<Item> items, Stream output);

    /// <summary>Reads questions and notes what is no question or has no place in one.</summary>
    /// <exception cref="UnreadableException">The file is not of this format.</exception>
    void Read(Stream input, Intake intake);
}
