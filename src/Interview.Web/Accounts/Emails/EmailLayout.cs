using System.Net;
using Interview.Data.Emails;

namespace Interview.Web.Accounts.Emails;

/// <summary>Renders an email's plain text as an HTML card with a button and no external resources.</summary>
/// <remarks>Email programs drop stylesheets, and Outlook lays out only tables.</remarks>
internal static class EmailLayout
{
    /// <summary>The site's name, for subjects and senders.</summary>
    public const string SiteName = "Interview";

    private const string Font = "font:16px/1.55 -apple-system,'Segoe UI',Roboto,Helvetica,Arial,sans-serif";
    private const string TableTagStart = """<table role="presentation" cellpadding="0" cellspacing="0" border="0" """;

    /// <summary>
    /// The sender's name. The address is the site's, so a company must never be able to pose as the site.
    /// </summary>
    public static string FormatSender(Email email, string? site = null)
    {
        var name = string.IsNullOrEmpty(site) ? SiteName : site;
        return email.Sender is { } company ? $"{company.ReplaceLineEndings(" ")} via {name}" : name;
    }

    /// <summary>Renders the email as an HTML document.</summary>
    public static string RenderHtml(Email email) => $"""
        <!doctype html>
        <html lang="en">
        <head>
        <meta charset="utf-8"><meta name="viewport" content="width=device-width">
        <title>{Encode(email.Subject)}</title>
        </head>
        <body style="margin:0;background:#f8f8f6">
        {TableTagStart}width="100%"><tr><td align="center" style="padding:32px 12px">
        {TableTagStart}width="100%" style="max-width:560px;table-layout:fixed;overflow-wrap:break-word">
        <tr><td style="{Font};padding:0 4px 14px;color:#161a22;font-weight:700">
        {Encode(email.Sender ?? SiteName)}
        </td></tr>
        <tr><td style="{Font};padding:28px 28px 12px;border:1px solid #e2e1db;border-radius:16px;
        background:#ffffff;color:#161a22">
        <h1 style="margin:0 0 16px;font-size:22px;line-height:1.25">{Encode(GetHeading(email))}</h1>
        {string.Join('\n', EmailPart.Split(email).Select(RenderHtml))}
        </td></tr>
        <tr><td style="{Font};padding:14px 4px;color:#565d6b;font-size:13px">{RenderFooter(email)}</td></tr>
        </table>
        </td></tr></table>
        </body>
        </html>
        """;

    private static string GetHeading(Email email) =>
        email.Subject.Replace($" ({SiteName})", "", StringComparison.Ordinal);

    private static string RenderHtml(EmailPart part) => part switch
    {
        { Address: { } address, IsButton: true } => $"""
            {TableTagStart}style="margin:4px 0 24px"><tr>
            <td style="{Font};border-radius:11px;background:#2c50c9">
            <a{RenderHref(address)} style="display:inline-block;padding:12px 24px;color:#ffffff;font-weight:600;
            text-decoration:none">{Encode(part.Text)}</a>
            </td></tr></table>
            """,
        { Address: { } address } => $"""
            <p style="margin:-12px 0 16px"><a{RenderHref(address)} style="color:#2c50c9">{Encode(part.Text)}</a></p>
            """,
        _ => $"""<p style="margin:0 0 16px">{Encode(part.Text).ReplaceLineEndings("<br>")}</p>""",
    };

    private static string RenderFooter(Email email)
    {
        if (email.Links is [{ Address: var address }, ..] && IsHttpUrl(address))
        {
            return $"If the button doesn't work, paste this into your browser:<br>{Encode(address)}";
        }

        return "";
    }

    /// <summary>A sample email's button has no link.</summary>
    private static string RenderHref(string address) => IsHttpUrl(address) ? $" href=\"{Encode(address)}\"" : "";

    private static bool IsHttpUrl(string address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https";

    private static string Encode(string text) => WebUtility.HtmlEncode(text);
}
