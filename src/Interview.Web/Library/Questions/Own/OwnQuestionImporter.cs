using System.Security.Cryptography;
using System.Text;
using Interview.Data.Questions;
using Interview.Data.Teams.Items;
using Interview.Exchange;
using Interview.Exchange.Limits;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Web.Library.Questions.Grid;
using Interview.Web.Shared.Scheduling;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Parses question files, and caches the results until their owner decides.</summary>
internal sealed class OwnQuestionImporter(
    OwnQuestions own, TeamItems items, VirusScanner scanner, ComputationScheduler scheduler, TimeProvider time)
    : IDisposable
{
    /// <summary>The maximum file size.</summary>
    public const int MaxFileMegabytes = 10;

    /// <summary>The maximum image size.</summary>
    public const int MaxImageMegabytes = 1;

    public const string Expired = "This preview has expired. Choose the file again.";

    public static readonly ImportDefaults Defaults = new("Your questions", Level: 3);

    private static readonly long MaxCacheSize = Math.Min(100 << 20, LimitedReader.AvailableMemory / 8);
    private static readonly TimeSpan ParseTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan TotalTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan CacheDuration = TimeSpan.FromHours(1);

    private readonly MemoryCache _previews =
        new(new MemoryCacheOptions { SizeLimit = MaxCacheSize, TrackStatistics = true });

    /// <summary>Caches a file's preview for its uploader only. If the cache is full, older previews expire.</summary>
    public void CachePreview(Guid owner, Guid id, ImportPreview preview)
    {
        var size = Math.Min(preview.Size, MaxCacheSize);
        RemovePreview(owner, id);
        while (_previews.Count > 0 && _previews.GetCurrentStatistics()?.CurrentEstimatedSize + size > MaxCacheSize)
        {
            _previews.Compact(_previews.Count > 1 ? 0.5 : 1);
        }

        _previews.Set((owner, id), preview, new MemoryCacheEntryOptions
        {
            Size = size,
            AbsoluteExpirationRelativeToNow = CacheDuration,
        });
    }

    /// <summary>Finds a visitor's preview. Returns null if it has expired or isn't theirs.</summary>
    public ImportPreview? FindPreview(Guid? visitor, Guid id) =>
        visitor is { } owner ? _previews.Get<ImportPreview>((owner, id)) : null;

    /// <summary>Removes a preview from the cache.</summary>
    public void RemovePreview(Guid owner, Guid id) => _previews.Remove((owner, id));

    public void Dispose() => _previews.Dispose();

    /// <summary>Waits in the queue, then parses a file.</summary>
    /// <param name="visitor">The requester's key. Each visitor's files are parsed one at a time.</param>
    public async Task<ImportPreview> QueueRead(string visitor, ImportFile file, CancellationToken cancel)
    {
        using var timeout = new CancellationTokenSource(TotalTimeout, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancel);
        try
        {
            var saved = file.Team is { } team ? await items.ListForTeam(file.Member, team, ended.Token) : null;
            var existing = saved?.Where(item => item.State != ItemState.Retired).Select(item => item.Question).ToList();
            var read = new Computation<ImportPreview>(stop => Read(file, existing, stop)) { TimeLimit = ParseTimeout };
            return await scanner.Scan(file.Bytes, ended.Token) is { } refusal
                ? ImportPreview.CreateFailed(file, refusal)
                : await scheduler.Run(new Requester(visitor), read, ended.Token);
        }
        catch (QueueFullException full)
        {
            return ImportPreview.CreateFailed(file, full.Message);
        }
        catch (OperationCanceledException)
        {
            return ImportPreview.CreateFailed(
                file, "Reading this file took too long. Try again in a moment, or split the file.");
        }
    }

    private ImportPreview Read(ImportFile file, List<Question>? existing, CancellationToken cancel)
    {
        var count = new CountLimit(cancel);
        var reader = new ImportReader(OwnQuestions.Module, Defaults, count) { SheetOptions = file.SheetOptions };
        try
        {
            var import = reader.Read(LimitedReader.AsStream(file.Bytes), file.Name).WithoutPictures(
                file.Team is null ? CreateImageValidator() : (_, _) => "A team's questions can't have pictures.");
            var preview = BuildPreview(file, import, cancel);
            new ImportMatcher(own, existing ?? [], import.Layout).Match(preview.Rows, cancel);
            return preview;
        }
        catch (OperationCanceledException) when (count.IsExceeded)
        {
            return ImportPreview.CreateFailed(
                file,
                $"This file has more than {OwnQuestions.MaxQuestions:N0} questions. Split it into smaller files.");
        }
    }

    private ImportPreview BuildPreview(ImportFile file, Import import, CancellationToken cancel)
    {
        var questions = new List<GridRow>();
        var notes = import.Notes.ToList();
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (imported, id) in import.Files.Zip(own.NewIds()))
        {
            cancel.ThrowIfCancellationRequested();
            var read = own.Parse(id, imported.WithId(id).Text);
            read = file.Team is null ? AdaptForLearner(read, id, notes) : read;
            if (read.Question is { } question && seen.Add(ComputeHash(question)))
            {
                var idInFile = $"{OwnQuestions.Module}/{imported.Name}";
                questions.Add(new GridRow(question) { IsSelected = true, IdInFile = idInFile });
            }
            else
            {
                var reason = read.Problem ?? "It repeats an earlier question.";
                notes.Add(new Note(imported.Line, $"“{imported.Name.Replace('-', ' ')}” was skipped. {reason}"));
            }
        }

        var problem = (import.Problem ?? notes.LastOrDefault()) switch
        {
            _ when questions.Count > 0 => null,
            { Line: > 1 } note => $"Line {note.Line}: {note.What}",
            var note => note?.What,
        };
        return new ImportPreview(file, [.. questions], [.. notes.OrderBy(note => note.Line)], problem)
        {
            Pictures = import.Pictures,
            Layout = import.Layout,
        };
    }

    private static string ComputeHash(Question question) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(OwnQuestions.GetTextWithoutId(question))));

    private QuestionParseResult AdaptForLearner(QuestionParseResult read, string id, List<Note> notes)
    {
        if (read.Variant is { } variant)
        {
            read = own.Parse(id, ImportedFile.OfVariant(variant).Text);
            notes.Add(new Note(1, $"The numbers of “{variant.Title}” varied. Now they stay the same."));
        }

        return read.Question switch
        {
            DrillQuestion => new QuestionParseResult(null, "Your own questions can't run a simulation."),
            CodeQuestion => new QuestionParseResult(null, "Your own questions can't be coding exercises."),
            _ => read,
        };
    }

    // An SVG can contain scripts, which browsers would run.
    private static Func<string, ReadOnlyMemory<byte>, string?> CreateImageValidator()
    {
        var total = 0;
        return (name, bytes) =>
        {
            if (name.EndsWith(".svg", StringComparison.Ordinal))
            {
                return "Save it as PNG, JPEG, GIF, or WebP.";
            }

            if (bytes.Length > MaxImageMegabytes << 20)
            {
                return $"It's larger than {MaxImageMegabytes} MB.";
            }

            total += bytes.Length;
            return total > OwnPictures.MaxMegabytes << 20
                ? $"Your pictures can take up to {OwnPictures.MaxMegabytes} MB in total."
                : null;
        };
    }

    /// <summary>Stops the reading of a file with too many questions.</summary>
    private sealed class CountLimit(CancellationToken cancel) : IProgress<int>
    {
        public bool IsExceeded { get; private set; }

        public void Report(int value)
        {
            cancel.ThrowIfCancellationRequested();
            IsExceeded = value > OwnQuestions.MaxQuestions;
            if (IsExceeded)
            {
                throw new OperationCanceledException();
            }
        }
    }
}
