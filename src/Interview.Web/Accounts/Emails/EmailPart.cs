using Interview.Data.Emails;

namespace Interview.Web.Accounts.Emails;

/// <summary>A paragraph of an email, its button, or another link.</summary>
/// <param name="Address">The link's URL, or null for a paragraph.</param>
/// <param name="IsButton">Whether the link is the email's call to action.</param>
internal sealed record EmailPart(string Text, string? Address = null, bool IsButton = false)
{
    /// <summary>
    /// Splits an email into its parts, in order. Only URLs that the email declares as links become links.
    /// </summary>
    public static IEnumerable<EmailPart> Split(Email email)
    {
        var rest = email.Text.ReplaceLineEndings("\n");
        var links = email.Links ?? [];
        while (FindFirstLink(rest, links) is { } link)
        {
            var linkStart = rest.IndexOf(link.Address, StringComparison.Ordinal);
            foreach (var paragraph in SplitParagraphs(rest[..linkStart]))
            {
                yield return paragraph;
            }

            yield return new EmailPart(link.Label, link.Address, IsButton: link == links[0]);

            // In a team's own sentence, a period may follow the link.
            rest = rest[(linkStart + link.Address.Length)..].TrimStart('.', ',');
        }

        foreach (var paragraph in SplitParagraphs(rest))
        {
            yield return paragraph;
        }
    }

    /// <summary>Finds the earliest link in a text. If one URL is a prefix of another, the longer one wins.</summary>
    private static EmailLink? FindFirstLink(string text, IReadOnlyList<EmailLink> links) => links
        .Where(link => link.Address.Length > 0 && text.Contains(link.Address, StringComparison.Ordinal))
        .OrderBy(link => text.IndexOf(link.Address, StringComparison.Ordinal))
        .ThenByDescending(link => link.Address.Length)
        .FirstOrDefault();

    private static IEnumerable<EmailPart> SplitParagraphs(string text) => text
        .Split("\n\n", StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        .Select(paragraph => new EmailPart(paragraph));
}
