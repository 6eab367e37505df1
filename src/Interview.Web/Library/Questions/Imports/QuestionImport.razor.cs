using System.Text;
using Interview.Data.Visitors;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>Takes a file or pasted text, and shows its preview.</summary>
public sealed partial class QuestionImport
{
    private const string Example = """
        ## Which lock expires on its own?
        - [ ] A mutex
        - [x] A lease

        ## What is a quorum?
        Enough nodes that any two such groups overlap.
        """;

    private string? _problem;

    /// <summary>The URL of the first step. A preview's URL adds its ID.</summary>
    [Parameter, EditorRequired] public required string Url { get; set; }

    /// <summary>The preview to show, or null for the first step.</summary>
    [Parameter] public Guid? PreviewId { get; set; }

    /// <summary>Saves the previewed questions. Returns an error message, or null.</summary>
    [Parameter, EditorRequired] public required Func<Task<string?>> Save { get; set; }

    /// <summary>The page of the preview.</summary>
    [Parameter] public string? Page { get; set; }

    [SupplyParameterFromForm(Name = "file")] private IFormFile? Upload { get; set; }

    [SupplyParameterFromForm(Name = "text")] private string? Text { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    [Inject] private OwnQuestionImporter Imports { get; set; } = null!;

    [Inject] private VisitorAccounts Visitors { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private async Task ReadUpload()
    {
        if (Upload?.Length > OwnQuestionImporter.MaxFileMegabytes * OwnQuestionImporter.BytesPerMegabyte)
        {
            _problem = OwnQuestionImporter.TooLarge;
            return;
        }

        var file = await GetFile();
        if (file.Bytes.Length == 0)
        {
            _problem = "Choose a file that isn't empty. You can also paste your questions.";
            return;
        }

        // Preview a file even if it has no questions, because changing its text or columns may fix that.
        var preview = await Imports.QueueRead(Context.GetVisitorKey(), file, Context.RequestAborted);
        if (preview is { Problem: not null, Layout: null, Unused.IsEmpty: true })
        {
            _problem = preview.Problem;
            return;
        }

        var id = Guid.NewGuid();
        Imports.CachePreview(await Context.EnsureVisitor(Visitors), id, preview);
        Navigation.NavigateTo($"{Url}/{id}");
    }

    private async Task<ImportFile> GetFile()
    {
        if (Upload is null)
        {
            return new ImportFile(ImportFile.PastedName, Encoding.UTF8.GetBytes(Text?.TrimEnd() ?? ""), Team: null);
        }

        var bytes = new byte[Upload.Length];
        await using var stream = Upload.OpenReadStream();
        await stream.ReadExactlyAsync(bytes, Context.RequestAborted);
        return new ImportFile(Path.GetFileName(Upload.FileName), bytes, Team: null);
    }

    private async Task SavePreview(ImportPreview preview)
    {
        if (preview.Questions.IsEmpty)
        {
            _problem = preview.Problem ?? "Select at least one question.";
            return;
        }

        _problem = await Save();
    }
}
