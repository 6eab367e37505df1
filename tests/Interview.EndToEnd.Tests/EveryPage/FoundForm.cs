using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>A form of a page, filled in as if someone had pressed one of its buttons.</summary>
/// <param name="Name">Its URL without IDs, its handler, and its button. Forms of one kind share a name.</param>
/// <param name="TextNames">The names of the fields that people type text into.</param>
internal sealed partial record FoundForm(
    string Name, string Action, IReadOnlyList<KeyValuePair<string, string>> Fields, IReadOnlyList<string> TextNames)
{
    private const string TextFields = "textarea, input:is(:not([type]), [type=text], [type=email], [type=url])";

    /// <summary>Whether the browser sends it again while the server is restarting.</summary>
    public bool IsEnhanced { get; private init; }

    /// <summary>Lists one for each submit button of each form that posts.</summary>
    public static IEnumerable<FoundForm> List(IHtmlDocument page, string address) =>
        from form in page.QuerySelectorAll<IHtmlFormElement>("form[method=post]")
        let fields = ListFields(page, form).ToList()
        from button in fields.OfType<IHtmlButtonElement>().Where(button => button.Type == "submit").DefaultIfEmpty()
        select Create(form, fields, button, address);

    /// <summary>Returns the form with the same text in all of its text fields.</summary>
    public FoundForm WithText(string text) => this with
    {
        Fields =
        [
            .. Fields.Select(field => TextNames.Contains(field.Key, StringComparer.Ordinal)
                ? KeyValuePair.Create(field.Key, text)
                : field),
        ],
    };

    private static IEnumerable<IElement> ListFields(IHtmlDocument page, IHtmlFormElement form) =>
        page.QuerySelectorAll("input, select, textarea, button").Where(field =>
            field.GetAttribute("form") is { } id ? id == form.Id : field.Closest("form") == form);

    private static FoundForm Create(
        IHtmlFormElement form, List<IElement> fields, IHtmlButtonElement? button, string address)
    {
        var action = (button?.GetAttribute("formaction") ?? form.GetAttribute("action") ?? address).Split('#')[0];
        var named = fields.Where(field => field.HasAttribute("name"))
            .Where(field => field is not IHtmlButtonElement || field == button)
            .ToList();
        var values = named.Select(field => (Name: field.GetAttribute("name")!, Value: Fill(field)))
            .Where(field => field.Value is not null)
            .Select(field => KeyValuePair.Create(field.Name, field.Value!))
            .ToList();
        var handler = values.Find(field => field.Key == "_handler").Value;
        var pressed = button?.GetAttribute("name") is "act" or "change" ? button.Value : null;
        string?[] parts =
        [
            IdRegex().Replace(action.Split('?')[0], "{}"),
            handler is null ? null : GuidRegex().Replace(handler, "{}"),
            pressed,
        ];
        var texts = named.Where(field => field.Matches(TextFields)).Select(field => field.GetAttribute("name")!);
        return new FoundForm(string.Join(' ', parts.OfType<string>()), action, values, [.. texts])
        {
            IsEnhanced = form.Matches("[data-enhance], [data-full-load]"),
        };
    }

    /// <summary>Returns what a browser would send for a field, with a sample in an empty text field.</summary>
    private static string? Fill(IElement field) => field switch
    {
        IHtmlInputElement { Type: "radio" or "checkbox" } pick => pick.IsChecked ? pick.Value : null,
        IHtmlInputElement { Type: "file" } => null,
        IHtmlInputElement { Type: "email", Value: "" } => "someone@example.org",
        IHtmlInputElement { Type: "url", Value: "" } => "https://example.org/hook",
        IHtmlInputElement { Type: "text", Value: "" } or IHtmlTextAreaElement { Value: "" } => "Some text",
        IHtmlInputElement input => input.Value,
        IHtmlTextAreaElement area => area.Value,
        IHtmlSelectElement select => select.Value,
        _ => field.GetAttribute("value") ?? "",
    };

    [GeneratedRegex(@"(?<=/)([\w-]{22,}|(?<=/(own|items)/)\w+)(?=/|$)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex IdRegex();

    [GeneratedRegex(@"[\da-f]{8}(-?[\da-f]{4}){3}-?[\da-f]{12}", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex GuidRegex();
}
