using Interview.Judge.Searching;

namespace Interview.Judge.Tests;

/// <summary>Shortcuts for running the judge.</summary>
internal static class Judging
{
    /// <summary>
    /// A check that runs <c>work(0)</c> and <c>work(1)</c> in two threads, and then asks <c>done()</c>.
    /// </summary>
    public const string TwoThreads = """
        from threading import Thread

        def check():
            threads = [Thread(target=work, args=(i,), name="AB"[i]) for i in range(2)]
            for thread in threads:
                thread.start()
            for thread in threads:
                thread.join()
            assert done(), "The result is wrong."
        """;

    /// <summary>An eightieth of the usual work, for input that uses up any budget.</summary>
    public static Limits Tight { get; } = Limits.Standard with { Work = Limits.Standard.Work / 80 };

    /// <summary>Judges code against a check, or as a standalone file. An internal error fails the test.</summary>
    public static Judgment Judge(string code, string? check = null, Limits? limits = null) =>
        Judge(code, check is null ? null : new Exercise(check), limits ?? Limits.Standard);

    public static Judgment Judge(string code, Exercise? exercise, Limits limits)
    {
        var judgment = new JudgeRun(code, exercise, limits, TestContext.Current.CancellationToken).Judge();
        Assert.True(judgment.Fault is null, $"{judgment.Fault}\n\n{code}");
        return judgment;
    }

    /// <summary>Wraps lines in a <c>check</c> function.</summary>
    public static string Checking(string lines) =>
        "def check():\n" + string.Concat(lines.Split('\n').Select(line => $"    {line}\n"));

    public static void Expect(Verdict verdict, Judgment judgment) =>
        Assert.True(verdict == judgment.Verdict, $"Expected {verdict}, got {judgment.Verdict}: {judgment.Message}");
}
