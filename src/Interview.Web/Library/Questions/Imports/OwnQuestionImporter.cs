using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Exchange;
using Interview.Exchange.Limits;
using Interview.Web.Library.Questions.Own;
using Interview.Web.Shared.Scheduling;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>Parses question files, and caches the results until their owner decides.</summary>
internal sealed class OwnQuestionImporter(
    OwnQuestions own,
    TeamQuestionStore questionStore,
    TeamQuestionImports imports,
    SetOverviews sets,
    VirusScanner scanner,
    ComputationScheduler scheduler,
    TimeProvider time) : IDisposable
{
    /// <summary>The maximum file size.</summary>
    public const int MaxFileMegabytes = 10;

    /// <summary>The maximum image size.</summary>
    public const int MaxImageMegabytes = 1;

    public const int BytesPerMegabyte = 1024 * 1024;

    public const string Expired = "This preview has expired. Choose the file again.";

    public static readonly string TooLarge = $"This file is over {MaxFileMegabytes} MB. Split it into smaller files.";

    public static readonly ImportDefaults Defaults = new("Your questions", Level: 3);

    private static readonly long MaxCacheSize = Math.Min(100 * BytesPerMegabyte, LimitedReader.AvailableMemory / 8);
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
            // Evict half of the previews, or the only one, because half of one would round down to none.
            _previews.Compact(percentage: _previews.Count > 1 ? 0.5 : 1);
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
        using var linkedSource = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancel);
        try
        {
            var existing = await LoadExisting(file, linkedSource.Token);
            var job = new Computation<ImportPreview>(token => Read(file, existing, token)) { TimeLimit = ParseTimeout };
            if (await scanner.Scan(file.Bytes, linkedSource.Token) is { } refusal)
            {
                return ImportPreview.CreateFailed(file, refusal);
            }

            return await scheduler.Run(new Requester(visitor), job, linkedSource.Token);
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

    private async Task<ExistingQuestions> LoadExisting(ImportFile file, CancellationToken cancel)
    {
        if (file.Team is not { } team)
        {
            return ExistingQuestions.None;
        }

        return new ExistingQuestions(
            await questionStore.ListForTeam(file.Member, team, cancel) ?? [],
            await imports.ListOrigins(file.Member, team, cancel) ?? ExistingQuestions.None.Origins)
        {
            Sets = await sets.ListForTeam(file.Member, team, cancel) ?? [],
        };
    }

    private ImportPreview Read(ImportFile file, ExistingQuestions existing, CancellationToken cancel)
    {
        var countLimit = new CountLimit(cancel);
        var reader = new ImportReader(OwnQuestions.SubjectSlug, Defaults, countLimit)
        {
            SheetOptions = file.SheetOptions,
            IsForPreview = true,
        };
        try
        {
            var validateImage = file.Team is null
                ? CreateImageValidator()
                : (_, _) => "A team's questions can't have pictures.";
            var import = reader.Read(LimitedReader.AsStream(file.Bytes), file.Name).WithoutPictures(validateImage);
            var preview = new ImportPreviewBuilder(own, file, import).Build(cancel);
            new ImportMatcher(own, existing.TeamQuestions, import.ColumnParts).Match(preview.Rows, cancel);
            return preview with { Existing = existing };
        }
        catch (OperationCanceledException) when (countLimit.IsExceeded)
        {
            return ImportPreview.CreateFailed(
                file,
                $"This file has more than {OwnQuestions.MaxQuestions:N0} questions. Split it into smaller files.");
        }
    }

    private static Func<string, ReadOnlyMemory<byte>, string?> CreateImageValidator()
    {
        var total = 0;
        return (name, bytes) =>
        {
            // An SVG can contain scripts, which browsers would run.
            if (name.EndsWith(".svg", StringComparison.Ordinal))
            {
                return "Save it as PNG, JPEG, GIF, or WebP.";
            }

            if (bytes.Length > MaxImageMegabytes * BytesPerMegabyte)
            {
                return $"It's larger than {MaxImageMegabytes} MB.";
            }

            total += bytes.Length;
            if (total > OwnPictures.MaxMegabytes * BytesPerMegabyte)
            {
                return $"Your pictures can take up to {OwnPictures.MaxMegabytes} MB in total.";
            }

            return null;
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
