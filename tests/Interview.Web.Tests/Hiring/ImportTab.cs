using System.Text;
using System.Text.Json;
using Bunit;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Web.Hiring.Sets.Importing;
using Interview.Web.Library.Questions.Imports;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.JSInterop;
using MudBlazor;
using MudBlazor.Services;

namespace Interview.Web.Tests.Hiring;

/// <summary>The "Paste or upload" tab, without its dialog.</summary>
internal sealed class ImportTab : IAsyncDisposable
{
    private readonly BunitContext _context = new();
    private readonly ImportDraft _draft = new();
    private readonly TypedText _typed = new();

    public ImportTab(IServiceProvider services, Guid user, Guid team, Guid? set = null)
    {
        _context.Services.AddMudServices();
        _context.Services.AddFallbackServiceProvider(services);
        _context.JSInterop.Mode = JSRuntimeMode.Loose;
        var script = _context.JSInterop.SetupModule("./library/import-editor.js");
        script.Mode = JSRuntimeMode.Loose;
        script.Setup<IJSStreamReference?>("read", _ => true).SetResult(_typed);
        _context.SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        Panel = _context.Render<ImportPanel>(parameters => parameters
            .Add(panel => panel.Draft, _draft)
            .Add(panel => panel.User, user)
            .Add(panel => panel.SetId, set)
            .Add(panel => panel.Team, new Team(team, "Team", TeamRole.Curator, [])));
    }

    public IRenderedComponent<ImportPanel> Panel { get; }

    public string Preview => Panel.Find(".import-preview").TextContent;

    public string? Text => _draft.Session.Text;

    public string Statuses =>
        string.Join(' ', Panel.FindAll(".import-card").Select(card => card.GetAttribute("data-status")));

    public string[] Problems => [.. Panel.FindAll("[role=alert] p").Select(problem => problem.TextContent)];

    /// <summary>Changes the text, without the pause that has it read.</summary>
    public void Type(string text) => _typed.Unread = new { text };

    public Task Paste(string text)
    {
        Type(text);
        return Panel.InvokeAsync(Panel.FindComponent<ImportEditor>().Instance.OnInput);
    }

    public Task Upload(string text, string name = "backend.csv") => Upload(Encoding.UTF8.GetBytes(text), name);

    public Task Upload(byte[] bytes, string name)
    {
        var upload = Panel.FindComponent<MudFileUpload<IBrowserFile>>().Instance;
        return Panel.InvokeAsync(() => upload.FilesChanged.InvokeAsync(new ChosenFile(name, bytes)));
    }

    public Task Click(string text) =>
        Panel.FindAll("button, [role=button]").First(button => button.TextContent.Trim() == text).ClickAsync(new());

    public Task<AddedImport?> Save() => Panel.InvokeAsync(Panel.Instance.Save);

    public async Task<AddedImport> Import(string text, string name = "backend.csv")
    {
        await Upload(text, name);
        return Assert.IsType<AddedImport>(await Save());
    }

    public async ValueTask DisposeAsync()
    {
        await _context.DisposeAsync();
        await _typed.DisposeAsync();
    }

    private sealed class TypedText : IJSStreamReference
    {
        public object? Unread { get; set; }

        public long Length => JsonSerializer.SerializeToUtf8Bytes(Unread).Length;

        public ValueTask<Stream> OpenReadStreamAsync(
            long maxAllowedSize = 512_000, CancellationToken cancellationToken = default)
        {
            var json = JsonSerializer.SerializeToUtf8Bytes(Unread);
            Unread = null;
            return ValueTask.FromResult<Stream>(new MemoryStream(json));
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }

    private sealed record ChosenFile(string Name, byte[] Bytes) : IBrowserFile
    {
        public DateTimeOffset LastModified => default;

        public long Size => Bytes.Length;

        public string ContentType => "";

        public Stream OpenReadStream(long maxAllowedSize = 512_000, CancellationToken cancellationToken = default) =>
            new MemoryStream(Bytes);
    }
}
