using Interview.Exchange;

namespace Interview.Web.Library.Questions.Own;

/// <summary>A format in which learners can save their questions.</summary>
/// <param name="Name">One of <see cref="ExchangeFormats.Names"/>.</param>
/// <param name="Title">The display name.</param>
/// <param name="Extension">The file extension, such as <c>.xml</c>.</param>
/// <param name="Description">Which programs read the format, and what it preserves.</param>
internal sealed record FileFormat(string Name, string Title, string Extension, string Description);
