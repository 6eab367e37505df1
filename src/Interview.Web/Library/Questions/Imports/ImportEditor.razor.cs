using System.Text;
using Interview.Data.Questions;
using Interview.Exchange.Spreadsheets;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.JSInterop;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>Shows an import's source beside its questions, and reads it again after each edit.</summary>
public sealed partial class ImportEditor : IDisposable
{
    // Each split reads the rest of its question again, so a very long one takes another click.
    private const int MaxRepeats = 200;

    private ElementReference _element;
    private DotNetObjectReference<ImportEditor>? _reference;
    private ImportSourceField? _field;
    private Task _lastCommand = Task.CompletedTask;
    private int _pendingCount;
    private int _uploadCount;

    [Parameter, EditorRequired] public required ImportSession Session { get; set; }

    [Parameter, EditorRequired] public Guid User { get; set; }

    /// <summary>The team that imports, or null for a learner.</summary>
    [Parameter] public Guid? Team { get; set; }

    /// <summary>The URL prefix of a learner's unsaved images.</summary>
    [Parameter] public string? Pictures { get; set; }

    /// <summary>The page of questions to start on, from 1.</summary>
    [Parameter] public int Page { get; set; } = 1;

    [Parameter] public EventCallback Changed { get; set; }

    /// <summary>More help, for when there's no source yet.</summary>
    [Parameter] public RenderFragment? Help { get; set; }

    /// <summary>What else the import would change, above its questions.</summary>
    [Parameter] public RenderFragment? Summary { get; set; }

    /// <summary>Why the last command was refused.</summary>
    internal IReadOnlyList<string> Problems { get; set; } = [];

    [Inject] private OwnQuestionImporter Importer { get; set; } = null!;

    [Inject] private OwnQuestions Parser { get; set; } = null!;

    [Inject] private IJSRuntime Js { get; set; } = null!;

    private string Hint => Session switch
    {
        { Preview.Layout: not null } => "Check what each column holds",
        { Text.Length: > 0 } => "Edit it here to fix a question",
        _ => "",
    };

    /// <summary>Called by the script after a pause in typing.</summary>
    [JSInvokable]
    public Task OnInput() => Run(ReadText);

    /// <inheritdoc/>
    public void Dispose() => _reference?.Dispose();

    /// <summary>Reads the latest text, and then saves, unless that text was refused.</summary>
    internal Task Submit(Func<Task> save) => Run(async () =>
    {
        await ReadText();
        if (Problems.Count > 0)
        {
            return;
        }

        await save();
        if (Problems.Count > 0)
        {
            await ReadIfStale();
        }
        else if (Session.Preview is null)
        {
            await ShowText();
        }
    });

    internal Task Choose(IReadOnlyList<ImportRow> rows, Func<ImportChoice, ImportChoice> change) => Run(() =>
    {
        // The source may have been read again since the click.
        var keys = rows.Select(row => row.Key).ToHashSet(StringComparer.Ordinal);
        var current = Session.Preview?.Rows.Where(row => keys.Contains(row.Key)).ToList() ?? [];
        Session.LastChange = current is [var only] ? RepeatableChange.Create(only, change(only.Choice)) : null;
        Session.Choose(current, row => change(row.Choice), Parser);
        return Task.CompletedTask;
    });

    internal Task Restore(ImportRow row) => Run(() =>
    {
        Session.Restore(row.Root, Parser);
        return Task.CompletedTask;
    });

    /// <summary>Makes the last change to all other questions like it.</summary>
    internal Task Repeat() => Run(() =>
    {
        var change = Session.LastChange;
        Session.LastChange = null;
        for (var round = 0; change is not null && round < (change.IsRecurring ? MaxRepeats : 1); round++)
        {
            var rows = change.ListRows(Session.Preview!);
            if (rows.Count == 0)
            {
                break;
            }

            Session.Choose(rows, row => change.FindChoice(row)!, Parser);
        }

        return Task.CompletedTask;
    });

    internal Task ChangeColumns(Func<SheetOptions, SheetOptions> change) => Run(async () =>
    {
        if (Session.Preview is { File: var file, Layout: var layout })
        {
            // Keep the controls after an error, so that the change can be undone.
            await Read(file with { SheetOptions = change(file.SheetOptions) }, fallbackLayout: layout);
        }
    });

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) => firstRender ? Run(Connect) : Task.CompletedTask;

    private static string GetFirstLine(string text) => text.Split('\n', 2)[0];

    /// <summary>Runs a command after earlier ones, so that it sees their changes.</summary>
    private Task Run(Func<Task> command)
    {
        _lastCommand = RunAfter(_lastCommand, command);
        return _lastCommand;
    }

    private async Task RunAfter(Task previous, Func<Task> command)
    {
        _pendingCount++;
        StateHasChanged();
        await previous.ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        Problems = [];
        try
        {
            await command();
            if (_field is not null)
            {
                await _field.Remember(Session);
            }
        }
        catch (Exception error) when (IsTransferError(error))
        {
            Problems = ["Your questions didn't reach us. Try again."];
        }
        finally
        {
            _pendingCount--;
        }

        StateHasChanged();
        await Changed.InvokeAsync();
    }

    private static bool IsTransferError(Exception error) =>
        error is JSException or JSDisconnectedException or IOException or TimeoutException or TaskCanceledException;

    private async Task Connect()
    {
        var module = await Js.InvokeAsync<IJSObjectReference>("import", $"./{Assets["library/import-editor.js"]}");
        _reference = DotNetObjectReference.Create(this);
        await module.InvokeVoidAsync("connect", _element, _reference, User, Session.Text);
        _field = new ImportSourceField(module, _element);
        await ReadText();
    }

    private async Task ReadText()
    {
        var source = _field is null || Session.Text is null ? null : await _field.Read();
        if (source is null || source.Text == Session.Text)
        {
            await ReadIfStale();
        }
        else if (source.Text is not { Length: <= ImportSourceField.MaxLength } text)
        {
            Problems = ["This text is too long. Split it, or upload it as a file."];
        }
        else if (string.IsNullOrWhiteSpace(text))
        {
            Session.Clear();
        }
        else
        {
            await ReadEdited(text, source);
        }
    }

    private async Task ReadEdited(string text, ImportSource stored)
    {
        var isRestored = Session.Preview is null;
        if (isRestored && stored.Choices is not null)
        {
            Session.Choices = stored.Choices;
        }

        var file = CreateFile(stored.FileName ?? ImportFile.PastedName, Encoding.UTF8.GetBytes(text));
        var hasSameColumns = isRestored || GetFirstLine(text) == GetFirstLine(Session.Text!);
        if (hasSameColumns && stored.SheetOptions is not null)
        {
            file = file with { SheetOptions = stored.SheetOptions };
        }

        await Read(file);
        Session.Text = text;
    }

    private async Task ReadIfStale()
    {
        if (Session is { IsStale: true, Preview.File: var file })
        {
            await Read(file);
        }
    }

    private async Task Read(ImportFile file, SheetLayout? fallbackLayout = null)
    {
        var preview = await Importer.QueueRead($"{User}", file, CancellationToken.None);
        Session.Show(preview with { Layout = preview.Layout ?? fallbackLayout }, Parser);
    }

    private async Task Upload(IBrowserFile? upload)
    {
        var bytes = upload is null ? null : await Receive(upload);

        // A new input can take the same file again.
        _uploadCount++;
        if (bytes is null)
        {
            return;
        }

        var file = CreateFile(Path.GetFileName(upload!.Name), bytes);
        Session.Choices.Clear();
        await Read(file);
        Session.Text = file.DecodeText();
        await ShowText();
    }

    private async Task<byte[]?> Receive(IBrowserFile upload)
    {
        if (upload.Size is 0 or > OwnQuestionImporter.MaxFileMegabytes * OwnQuestionImporter.BytesPerMegabyte)
        {
            Problems = [upload.Size == 0 ? "This file is empty." : OwnQuestionImporter.TooLarge];
            return null;
        }

        var bytes = new byte[upload.Size];
        await using var stream = upload.OpenReadStream(upload.Size);
        await stream.ReadExactlyAsync(bytes);
        return bytes;
    }

    private ImportFile CreateFile(string name, byte[] bytes) => new(name, bytes, Team) { Member = User };

    private Task Clear()
    {
        Session.Clear();
        return ShowText();
    }

    private async Task ShowText()
    {
        if (_field is not null)
        {
            await _field.Write(Session.Text ?? "");
        }
    }
}
