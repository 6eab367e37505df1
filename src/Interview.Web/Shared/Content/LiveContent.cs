using System.Collections.Frozen;
using System.Collections.Immutable;
using Interview.Questions;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Shared.Content;

/// <summary>The content being served. It reloads when its folders change, unless that introduces an error.</summary>
internal sealed partial class LiveContent
{
    private readonly ContentSource _source;
    private readonly FrozenSet<Type> _perBank;
    private readonly TimeProvider _time;
    private readonly ILogger<LiveContent> _log;
    private readonly Lock _refreshLock = new();
    private volatile ContentVersion _current;
    private long _fingerprint;

    public LiveContent(
        ContentSource source,
        IEnumerable<ContentServices.PerBankRegistration> perBank,
        IServiceProvider app,
        TimeProvider time,
        ILogger<LiveContent> log)
    {
        _source = source;
        App = app;
        _time = time;
        _log = log;
        _perBank = perBank.Select(service => service.Type).ToFrozenSet();
        _fingerprint = source.ComputeFingerprint();
        _current = new ContentVersion(source.Read(), _perBank, app);
        LoadedAt = time.GetUtcNow();
    }

    /// <summary>The app's root service provider.</summary>
    public IServiceProvider App { get; }

    /// <summary>The last good content.</summary>
    public ContentVersion Current => _current;

    /// <summary>The time when the current content was loaded.</summary>
    public DateTimeOffset LoadedAt { get; private set; }

    /// <summary>Why the latest change was refused, with the full path of each file; empty if it wasn't.</summary>
    public ImmutableArray<Fault> Refused { get; private set; } = [];

    /// <summary>Reads the folders again if they have changed.</summary>
    public void Refresh()
    {
        lock (_refreshLock)
        {
            var fingerprint = _source.ComputeFingerprint();
            if (fingerprint == _fingerprint)
            {
                return;
            }

            var (bank, faults) = Read();

            // If files are still being copied, leave them for the next poll.
            if (_source.ComputeFingerprint() == fingerprint)
            {
                _fingerprint = fingerprint;
                ApplyReload(bank, faults);
            }
        }
    }

    /// <summary>Reads the bank, and returns the errors that the current version doesn't have.</summary>
    private (QuestionBank? Bank, ImmutableArray<Fault> Faults) Read()
    {
        try
        {
            var bank = _source.Read();
            var knownFaults = _current.Bank.AllFaults.Select(fault => (fault.File, fault.Problem));
            var newFaults = bank.AllFaults.ExceptBy(knownFaults, fault => (fault.File, fault.Problem));
            return (bank, [.. newFaults.Select(WithFullPath)]);
        }
        catch (Exception reason) when (reason is IOException or UnauthorizedAccessException or SettingException)
        {
            return (null, [new Fault(_source.Folders[^1], Line: 1, reason.Message, "Restore the folder.")]);
        }
    }

    private void ApplyReload(QuestionBank? bank, ImmutableArray<Fault> faults)
    {
        if (bank is not null && faults.IsEmpty)
        {
            var next = new ContentVersion(bank, _perBank, App);
            foreach (var indexType in _perBank.Where(type => type.IsAssignableTo(typeof(IContentIndex))))
            {
                ((IContentIndex)next.GetRequiredService(indexType)).Build();
            }

            _current = next;
            LoadedAt = _time.GetUtcNow();
            LogReloaded(bank.Questions.Length);
        }

        Refused = faults;
        foreach (var fault in faults)
        {
            LogRefused(fault);
        }
    }

    private Fault WithFullPath(Fault fault) =>
        fault with { File = _source.Find(folder => Path.Combine(folder, fault.File)) ?? fault.File };

    [LoggerMessage(LogLevel.Information, "Content reloaded. Questions: {Questions}.", EventName = "ContentReloaded")]
    private partial void LogReloaded(int questions);

    [LoggerMessage(
        LogLevel.Warning,
        "Content refused; the last valid version is still in use. {Fault}",
        EventName = "ContentRefused")]
    private partial void LogRefused(Fault fault);
}
