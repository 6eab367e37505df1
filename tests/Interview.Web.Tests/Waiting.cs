using System.Runtime.CompilerServices;
using Bunit;

namespace Interview.Web.Tests;

/// <summary>Sets bUnit's wait timeout high enough for a busy machine.</summary>
internal static class Waiting
{
    [ModuleInitializer]
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Usage", "CA2255", Justification = "Before the first test.")]
    internal static void SetDefaultTimeout() => BunitContext.DefaultWaitTimeout = TimeSpan.FromMinutes(2);
}
