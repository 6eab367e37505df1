using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Interview.Mocks.Rounds;
using Interview.Questions.Mocks;
using Interview.Web.Interviews.Room;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;

namespace Interview.Web.Interviews.Speech;

/// <summary>
/// The text to speak for an interviewer's line. It's extracted from the room's markup, so the two match.
/// </summary>
internal static class SpeechText
{
    /// <summary>More than a minute of speech.</summary>
    private const int MaxLength = 1500;

    private const string ExcludedSelector =
        ".mine, h2, details, figure, pre, table, form, a[target], [role=tooltip], [hidden]";

    /// <summary>The text as room/parts.js extracts it. Empty if the line isn't the interviewer's.</summary>
    public static async Task<string> Render(
        MockInterview mock, MockSession session, int line, IServiceProvider services)
    {
        var parameters = ParameterView.FromDictionary(new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            [nameof(RoomChat.Mock)] = mock,
            [nameof(RoomChat.Session)] =
                session with { Events = [.. session.Events.Where(mockEvent => mockEvent.Number <= line)] },
            [nameof(RoomChat.After)] = $"{line - 1}",
        });
        await using var renderer = new HtmlRenderer(services, services.GetRequiredService<ILoggerFactory>());
        var html = await renderer.Dispatcher.InvokeAsync(
            async () => (await renderer.RenderComponentAsync<RoomChat>(parameters)).ToHtmlString());
        using var page = await new HtmlParser().ParseDocumentAsync(html);
        var words = page.QuerySelector($"#line-{line}:not(.mine)") is { } item ? ExtractText(item) : "";
        return words[..Math.Min(words.Length, MaxLength)];
    }

    private static string ExtractText(IElement line)
    {
        foreach (var excluded in line.QuerySelectorAll(ExcludedSelector).ToList())
        {
            excluded.Remove();
        }

        foreach (var block in line.QuerySelectorAll("p, li").ToList())
        {
            block.Append(line.Owner!.CreateTextNode(" "));
        }

        return string.Join(' ', line.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }
}
