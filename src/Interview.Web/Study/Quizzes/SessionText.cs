using Interview.Data.Sessions;

namespace Interview.Web.Study.Quizzes;

/// <summary>Names an item's position in a session. Retries are counted separately, so the total never grows.</summary>
internal static class SessionText
{
    public static string FormatNumber(Session session, int index) =>
        session.Items[index].IsRetry ? $"Retry {index - session.Length + 1}" : $"Question {index + 1}";

    public static string FormatPosition(Session session, int index)
    {
        var total = session.Items[index].IsRetry ? session.RetryCount : session.Length;
        return $"{FormatNumber(session, index)} of {total}";
    }

    /// <summary>Formats the position for the top bar, such as <c>2 of 30</c>.</summary>
    public static string FormatCounter(Session session, int index) =>
        session.Items[index].IsRetry ? FormatPosition(session, index) : $"{index + 1} of {session.Length}";
}
