using System.Collections.Immutable;

namespace Interview.Playback.Playground.Programs;

/// <summary>Sample programs for the playground.</summary>
internal static class ProgramExamples
{
    public static readonly ImmutableArray<TryExample> All =
    [
        new("lost-update", "a lost update", """
            shared x = 0
            promise x = 2
            thread A
              read x -> v
              write x = v + 1
            thread B
              read x -> v
              write x = v + 1
            """),
        new("mutex", "the same with a mutex", """
            shared x = 0
            mutex m
            promise x = 2
            thread A
              lock m
              read x -> v
              write x = v + 1
              unlock m
            thread B
              lock m
              read x -> v
              write x = v + 1
              unlock m
            """),
        new("deadlock", "two locks in opposite order", """
            mutex m
            mutex n
            thread A
              lock m
              lock n
              unlock n; unlock m
            thread B
              lock n
              lock m
              unlock m; unlock n
            """),
        new("last-item", "check, then act", """
            shared stock = 1
            counter sold
            promise sold <= 1 and stock >= 0
            thread A
              read stock -> s
              require s >= 1; write stock = s - 1; count sold
            thread B
              read stock -> s
              require s >= 1; write stock = s - 1; count sold
            """),
    ];
}
