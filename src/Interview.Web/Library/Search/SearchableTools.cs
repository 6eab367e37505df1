using System.Collections.Immutable;

namespace Interview.Web.Library.Search;

/// <summary>The app's own pages that search finds by name.</summary>
internal static class SearchableTools
{
    public static ImmutableArray<SearchEntry> All { get; } =
    [
        Create("Exam", "/quiz/exam", "New questions for your interview, timed.", "take an exam", "practice test"),
        Create("Practice", "/practice", "Questions by subject, and your mistakes.", "flashcards"),
        Create("Quizzes", "/practice#quizzes", "A quiz on each topic.", "quiz"),
        Create("Study plan", "/plans", "A daily plan up to your interview.", "make a plan"),
        Create("Progress", "/progress", "All of your scores, and your shaky topics.", "scores", "history"),
        Create("Interview day", "/interview-day", "One page to read before your interview.", "cheat sheet"),
        Create("Mock interviews and drills", "/mock", "Rehearse a design interview, or take its scenario drills."),
        Create("Find a partner", "/partners", "Rehearse with another person."),
        Create("Coding exercises", "/code", "Write concurrent Python, timed or not.", "find the bug", "timed exercise"),
        Create("Sandbox", "/sandbox", "Crash servers, cut links, and drop messages.", "simulator"),
        Create("Raft sandbox", "/sandbox?system=raft", "Watch a leader copy its log, and crash it.", "log replication"),
        Create("Code judge", "/try/code", "Check your own Python.", "try your own code"),
        Create("Linearizability checker", "/try/history", "Check your own history."),
        Create("Change a race", "/try/programs", "Write threads, and see which orders fail.", "interleaving explorer"),
        Create("Log viewer", "/try/log", "Draw your own log as a diagram.", "draw a log"),
        Create("Embed a run", "/embed", "Put a scenario on your own page."),
        Create("Import questions", "/questions/import", "Add your own questions from a file."),
        Create("Export questions", "/questions/export", "Download questions as a file."),
        Create("Bookmarks and notes", "/bookmarks", "What you saved.", "bookmarks", "notes"),
        Create("For teams", "/teams", "Build question sets, and assess candidates.", "hiring"),
    ];

    private static SearchEntry Create(string title, string url, string summary, params ImmutableArray<string> names) =>
        new(Id: null, SearchCategory.Tools, title, url, [], () => [summary]) { Names = names };
}
