using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Parses schedules that tests write as thread names.</summary>
internal static class ScheduleParser
{
    /// <summary>Parses a schedule such as <c>ABAB</c>, ignoring spaces between names.</summary>
    /// <param name="program">The program whose threads it names.</param>
    /// <param name="text">The thread names, once for each step.</param>
    /// <returns>The index of the thread at each turn.</returns>
    /// <exception cref="FormatException">
    /// The schedule is invalid or incomplete. The message gives the one-based position and what was expected.
    /// </exception>
    public static ImmutableArray<Turn> Parse(ConcurrentProgram program, string text)
    {
        var turns = ImmutableArray.CreateBuilder<Turn>();
        var stepsLeft = program.Threads.Select(thread => thread.Steps.Length).ToArray();
        for (var at = 0; at < text.Length;)
        {
            if (text[at] is ' ')
            {
                at++;
                continue;
            }

            var thread = ThreadAt(program, text, at);
            if (stepsLeft[thread] == 0)
            {
                var name = program.Threads[thread].Name;
                var steps = program.Threads[thread].Steps.Length;
                throw Fault(at, $"{name} has only {FormatSteps(steps)}.");
            }

            stepsLeft[thread]--;
            turns.Add(new Turn(thread));
            at += program.Threads[thread].Name.Length;
        }

        var unfinished = Array.FindIndex(stepsLeft, steps => steps > 0);
        if (unfinished >= 0)
        {
            var name = program.Threads[unfinished].Name;
            throw Fault(text.Length, $"expected {FormatSteps(stepsLeft[unfinished])} more of {name}.");
        }

        return turns.ToImmutable();
    }

    private static int ThreadAt(ConcurrentProgram program, string text, int at)
    {
        for (var thread = 0; thread < program.Threads.Length; thread++)
        {
            if (text.AsSpan(at).StartsWith(program.Threads[thread].Name, StringComparison.Ordinal))
            {
                return thread;
            }
        }

        var names = program.Threads.Select(thread => thread.Name).ToArray();
        throw Fault(at, $"expected one of the threads {string.Join(", ", names[..^1])} and {names[^1]}.");
    }

    private static string FormatSteps(int steps) => steps == 1
        ? "1 step"
        : string.Create(CultureInfo.InvariantCulture, $"{steps} steps");

    private static FormatException Fault(int at, string text) =>
        new(string.Create(CultureInfo.InvariantCulture, $"Character {at + 1}: {text}"));
}
