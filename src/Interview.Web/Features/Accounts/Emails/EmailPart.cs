using Interview.Data.Emails;

namespace Interview.Web.Features.Accounts.Emails;

/// <summary>A paragraph of an email, its button, or another link.</summary>
/// <param name="Text">What it says.</param>
/// <param name="Address">Where it leads; null for a paragraph.</param>
/// <param name="IsButton">Whether it's what the email asks for.</param>
internal sealed record EmailPart(string Text, string? Address = null, bool IsButton = false)
{
    /// <summary>The parts in their order. Only an address that the email names as a link becomes one.</summary>
    public static IEnumerable<EmailPart> Of(Email email)
    {
        var (rest, links) = (email.Text.ReplaceLineEndings("\n"), email.Links ?? []);
        while (First(rest, links) is { } link)
        {
            var at = rest.IndexOf(link.Address, StringComparison.Ordinal);
            foreach (var paragraph in Paragraphs(rest[..at]))
            {
                yield return paragraph;
            }

            yield return new EmailPart(link.Label, link.Address, IsButton: link == links[0]);

            // In a team's own sentence, a period may follow the link.
            rest = rest[(at + link.Address.Length)..].TrimStart('.', ',');
        }

        foreach (var paragraph in Paragraphs(rest))
        {
            yield return paragraph;
        }
    }

    /// <summary>One address can be the beginning of another, so the longest counts.</summary>
    private static EmailLink? First(string text, IReadOnlyList<EmailLink> links) => links
        .Where(link => link.Address.Length > 0 && text.Contains(link.Address, StringComparison.Ordinal))
        .OrderBy(link => text.IndexOf(link.Address, StringComparison.Ordinal))
        .ThenByDescending(link => link.Address.Length)
        .FirstOrDefault();

    private static IEnumerable<EmailPart> Paragraphs(string text) => text
        .Split("\n\n", StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        .Select(paragraph => new EmailPart(paragraph));
}
