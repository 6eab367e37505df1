using System.Text;
using Interview.Data.Visitors;
using Interview.Web.Shared.Forms;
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

    /// <summary>The URL of the first step. A preview's URL adds its ID.</summary>
    [Parameter, EditorRequired] public required string Url { get; set; }

    /// <summary>The preview to show, or null for the first step.</summary>
    [Parameter] public Guid? PreviewId { get; set; }

    /// <summary>Saves the previewed questions.</summary>
    [Parameter, EditorRequired] public required Func<Task<Result<NextPage>>> Save { get; set; }

    /// <summary>The page of the preview.</summary>
    [Parameter] public string? Page { get; set; }

    [SupplyParameterFromForm(Name = "file")] private IFormFile? Upload { get; set; }

    [SupplyParameterFromForm(Name = "text")] private string? Text { get; set; }

    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    [Inject] private OwnQuestionImporter Imports { get; set; } = null!;

    [Inject] private VisitorAccounts Visitors { get; set; } = null!;

    private async Task<Result<NextPage>> ReadUpload()
    {
        if (Upload?.Length > OwnQuestionImporter.MaxFileMegabytes * OwnQuestionImporter.BytesPerMegabyte)
        {
            return new Refusal.Invalid(OwnQuestionImporter.TooLarge);
        }

        var file = await GetFile();
        if (file.Bytes.Length == 0)
        {
            return new Refusal.Invalid("Choose a file that isn't empty. You can also paste your questions.");
        }

        // Preview a file even if it has no questions, because changing its text or columns may fix that.
        var preview = await Imports.QueueRead(Context.GetVisitorKey(), file, Context.RequestAborted);
        if (preview is { Problem: not null, Layout: null, Unused.IsEmpty: true })
        {
            return new Refusal.Invalid(preview.Problem);
        }

        var id = Guid.NewGuid();
        Imports.CachePreview(await Context.EnsureVisitor(Visitors), id, preview);
        return new NextPage($"{Url}/{id}");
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

    private async Task<Result<NextPage>> SavePreview(ImportPreview preview)
    {
        if (preview.Questions.IsEmpty)
        {
            return new Refusal.Invalid(preview.Problem ?? "Select at least one question.");
        }

        return await Save();
    }
}
