using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text.Json;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Web.Interviews.Report;

/// <summary>Keeps the analyses of recently opened reports, because long notes take over a second to grade.</summary>
[SuppressMessage("Design", "CA1001", Justification = "Its cache holds only memory, and goes with its bank.")]
internal sealed class MockAnalysisCache
{
    private const long MaxBytes = 64 * 1024 * 1024;

    /// <summary>An estimate. Most of an analysis is a list of all passages for each rubric point.</summary>
    private const int BytesPerInputByte = 20;

    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(30);

    private readonly MemoryCache _entries = new(new MemoryCacheOptions { SizeLimit = MaxBytes });

    /// <summary>Gets a session's analysis, which is new if anything that the viewer can see has changed.</summary>
    public MockAnalysis Get(MockSession session, IReadOnlyDictionary<MockDocument, DocumentText> documents)
    {
        var input = JsonSerializer.SerializeToUtf8Bytes(new { session, documents });
        var hash = Convert.ToHexString(SHA256.HashData(input));
        var key = (session.Id, session.Role);
        if (_entries.Get<Entry>(key) is { } cached && cached.Hash == hash)
        {
            return cached.Analysis;
        }

        var options = new MemoryCacheEntryOptions
        {
            Size = (long)input.Length * BytesPerInputByte,
            SlidingExpiration = IdleTimeout,
        };
        return _entries.Set(key, new Entry(hash, new MockAnalysis()), options).Analysis;
    }

    private sealed record Entry(string Hash, MockAnalysis Analysis);
}
