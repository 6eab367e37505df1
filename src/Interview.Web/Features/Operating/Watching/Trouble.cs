using Interview.Questions;
using Interview.Web.Features.Docs;

namespace Interview.Web.Features.Operating.Watching;

/// <summary>Something that an operator should look into.</summary>
/// <param name="Title">What's wrong, in a few words.</param>
/// <param name="Detail">What it means, or where to look.</param>
/// <param name="Help">The heading in the runbook that says what to do.</param>
/// <param name="IsUrgent">Whether people are stopped by it right now.</param>
internal sealed record Trouble(string Title, string Detail, string Help, bool IsUrgent = false)
{
    /// <summary>Where that part of the runbook is.</summary>
    public string HelpAddress(QuestionBank bank) => "/docs/runbook" + bank.Docs
        .Where(document => document.Slug == "runbook")
        .SelectMany(runbook => DocOutline.Of(runbook).Sections)
        .Where(section => section.Heading == Help)
        .Select(section => $"#{section.Place}")
        .FirstOrDefault();
}
