using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Pages;

/// <summary>Actions in a code editor.</summary>
internal static class Editors
{
    /// <summary>Replaces the editor's contents.</summary>
    public static async Task Rewrite(this ILocator editor, string code)
    {
        await editor.PressAsync("Control+a");
        await editor.PressAsync("Delete");
        await editor.Page.Keyboard.InsertTextAsync(code);
    }
}
