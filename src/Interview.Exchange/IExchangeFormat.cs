using Interview.Exchange.Items;

namespace Interview.Exchange;

/// <summary>A file format for exchanging questions with other programs.</summary>
internal interface IExchangeFormat
{
    /// <summary>The value of the <c>--format</c> option.</summary>
    string Name { get; }

    /// <summary>The display name.</summary>
    string Title { get; }

    /// <summary>The display name that covers all readable versions.</summary>
    string Family => Title;

    /// <summary>The file extension unique to this format, such as <c>.gift</c>, or null if there is none.</summary>
    string? Extension { get; }

    /// <summary>The features that the format supports.</summary>
    FormatCapabilities Capabilities { get; }

    /// <summary>Writes questions that have been reduced to the features in <see cref="Capabilities"/>.</summary>
    void Write(IReadOnlyList<Item> items, Stream output);

    /// <summary>Reads questions and reports any skipped content.</summary>
    /// <exception cref="UnreadableException">The file is not of this format.</exception>
    void Read(Stream input, ImportCollector collector);
}
