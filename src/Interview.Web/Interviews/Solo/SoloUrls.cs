using Interview.Mocks.Solo;
using Interview.Web.Interviews.Room;

namespace Interview.Web.Interviews.Solo;

/// <summary>The URLs of a solo mock.</summary>
internal static class SoloUrls
{
    /// <summary>The URL of a session's current step.</summary>
    /// <param name="isInLine">Whether the user stays in the partner queue meanwhile.</param>
    public static string Get(Guid id, bool isInLine) => RoomEndpoints.GetUrl(id) + (isInLine ? "?line=yes" : "");

    /// <summary>The URL that shows a finished session's step again.</summary>
    public static string GetStepUrl(Guid id, SoloStep step) => $"{RoomEndpoints.GetUrl(id)}?step={step.Id}";
}
