using System.Text.Json;
using Interview.Exchange.Spreadsheets;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>The editor's text area. Its text is streamed, because a circuit's messages are too small.</summary>
internal sealed class ImportSourceField(IJSObjectReference module, ElementReference editor)
{
    public const int MaxLength = 4_000_000;

    // JSON escapes a character in up to six bytes.
    private const int MaxBytes = 6 * MaxLength;

    /// <summary>Returns what was typed or restored. Its text is null if it's too long.</summary>
    public async Task<ImportSource?> Read()
    {
        await using var reference = await module.InvokeAsync<IJSStreamReference?>("read", editor);
        if (reference is null)
        {
            return null;
        }

        await using var stream = await reference.OpenReadStreamAsync(MaxBytes);
        return await JsonSerializer.DeserializeAsync<ImportSource>(stream, JsonSerializerOptions.Web);
    }

    public ValueTask Write(string text) => module.InvokeVoidAsync("write", editor, text);

    /// <summary>Has the browser keep what a reload needs besides the text.</summary>
    public ValueTask Remember(ImportSession session) => module.InvokeVoidAsync(
        "remember",
        editor,
        new ImportSource(Text: null, session.FileName, session.Preview?.File.SheetOptions, session.Choices));
}

/// <summary>What the browser keeps of an import.</summary>
internal sealed record ImportSource(
    string? Text, string? FileName, SheetOptions? SheetOptions, Dictionary<string, ImportChoice>? Choices);
