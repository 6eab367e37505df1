using System.Net;
using System.Text.RegularExpressions;
using Interview.Benchmarks.Circuits;

namespace Interview.Benchmarks.Features;

/// <summary>Submits a page's forms with their hidden fields, as a browser does.</summary>
internal static partial class PageForms
{
    [GeneratedRegex("<form.*?</form>", RegexOptions.Singleline, 5000)]
    private static partial Regex Form { get; }

    [GeneratedRegex("""^<form[^>]* action="(?<url>[^"]*)""", RegexOptions.None, 1000)]
    private static partial Regex Target { get; }

    [GeneratedRegex("""<input type="hidden" name="(?<name>[^"]+)" value="(?<value>[^"]*)""", RegexOptions.None, 1000)]
    private static partial Regex HiddenField { get; }

    /// <summary>Submits the first form whose markup has some text, such as its action or its name.</summary>
    public static Task<LivePage> SubmitForm(
        this Visitor visitor, LivePage page, string text, (string Name, string Value)[] typed, CancellationToken cancel)
    {
        var form = Form.Matches(page.Html).Select(match => match.Value)
            .FirstOrDefault(markup => markup.Contains(text, StringComparison.Ordinal))
            ?? throw new NotMeasuredException($"{page.Address} has no form with {text}.");
        var fields = new Dictionary<string, string>(StringComparer.Ordinal);
        var hidden = HiddenField.Matches(form)
            .Select(match => (match.Groups["name"].Value, WebUtility.HtmlDecode(match.Groups["value"].Value)));
        foreach (var (name, value) in hidden.Concat(typed))
        {
            fields[name] = value;
        }

        var url = WebUtility.HtmlDecode(Target.Match(form).Groups["url"].Value);
        return visitor.Submit(page, url.Length > 0 ? url : page.Address.PathAndQuery, fields, cancel);
    }

    /// <summary>Fails the measurement if a page shows a refusal instead of the result that was to be timed.</summary>
    public static async Task<LivePage> Showing(this Task<LivePage> loading, string text)
    {
        var page = await loading;
        return page.Html.Contains(text, StringComparison.Ordinal)
            ? page
            : throw new NotMeasuredException($"{page.Address} doesn't say '{text}'.");
    }
}
