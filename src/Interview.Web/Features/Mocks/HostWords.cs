using Interview.Data.Mocks;

namespace Interview.Web.Features.Mocks;

/// <summary>What a candidate reads about who holds an interview.</summary>
internal static class HostWords
{
    /// <summary>What an interview is called while its task is secret.</summary>
    /// <param name="host">The hiring team; null for a rehearsal.</param>
    public static string Title(MockHost? host) => host is null ? "Mock interview" : $"Interview with {host.Team}";
}
