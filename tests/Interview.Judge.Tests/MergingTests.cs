using Interview.Judge.Searching;

namespace Interview.Judge.Tests;

/// <summary>Compares step merging with a search in which every access is a separate step.</summary>
public sealed class MergingTests
{
    private static readonly Limits Unmerged = Limits.Standard with { MergesSteps = false };

    private static readonly string[] Statements =
    [
        "box.n += 1", "box.n = box.fixed", "seen = box.n", "box.n = seen + i", "items.append(seen)",
        "seen = len(items)", "if items: seen = items.pop()", "seen = sum(n for n in items)",
        "mine = Box(); box.next = mine; mine.n = 5", "if box.next: seen = box.next.n",
        "mine = [i]; box.list = mine; mine.append(7)", "seen = len(box.list)", "box.late = i",
        "seen = getattr(box, 'late', 9)", "with lock: box.n = box.n * 2 + 1", "count()", "seen = counted()",
        "table[i] = seen", "seen = len([key for key in list(table)])", "table.setdefault(0, i)", "Box.shared += 1",
        "seen = box.shared", "seen = max((box, Box()), key=lambda each: each.n).n", "seen = next(numbers, 9)",
    ];

    public static TheoryData<string> SmallExercises => [.. Sweep.Sample(
        ["last-item", "idempotent-consumer", "lock-release", "saga", "two-phase-commit", "version-check"])];

    [Theory]
    [MemberData(nameof(SmallExercises))]
    [Trait("Category", "Sampled")]
    public void No_solution_or_mistake_gets_another_verdict(string name)
    {
        var exercise = Bank.Exercises[name];

        Assert.All(exercise.Solutions, each => Judging.Expect(
            Verdict.Holds, Judging.Judge(each.Code, exercise.Exercise, Unmerged)));
        Assert.All(exercise.Mistakes, each => Judging.Expect(
            each.Verdict, Judging.Judge(each.Code, exercise.Exercise, Unmerged)));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Random_races_can_end_in_the_same_ways()
    {
        var random = new Random(1);
        var (merged, unmerged, races) = (0, 0, 0);
        for (var i = 0; i < 80; i++)
        {
            var program = Race(random);
            var (few, many) = (Outcomes(program, mergesSteps: true), Outcomes(program, mergesSteps: false));

            Assert.True(few.Outcomes.SetEquals(many.Outcomes), program);
            (merged, unmerged) = (merged + few.States, unmerged + many.States);
            races += few.Outcomes.Count > 1 ? 1 : 0;
        }

        Assert.InRange(races, 25, 80);
        Assert.InRange(merged, 1, unmerged / 3);
    }

    private static (HashSet<string> Outcomes, int States) Outcomes(string program, bool mergesSteps)
    {
        var limits = mergesSteps ? Limits.Standard : Unmerged;
        var trial = new JudgeRun(program, exercise: null, limits, TestContext.Current.CancellationToken);
        var judgment = trial.Judge();
        Judging.Expect(Verdict.Holds, judgment);
        return ([.. trial.Possibilities], judgment.States);
    }

    /// <summary>Two threads of three statements; the check reports each way in which they can end.</summary>
    private static string Race(Random random)
    {
        string Thread(string name) => $"def {name}(i):\n    seen = 0\n    try:\n"
            + string.Concat(random.GetItems(Statements, 3).Select(statement => $"        {statement}\n"))
            + "    except IndexError:\n        seen = -1\n    results[i] = seen\n";
        return $$"""
            class Box:
                shared = 0
                def __init__(self): self.n, self.fixed, self.next, self.list = 0, 3, None, []
            def counter():
                n = 0
                def count():
                    nonlocal n
                    n += 1
                return count, lambda: n
            box, items, table, lock, results, numbers = Box(), [1], {}, Lock(), [0, 0], iter((1, 2))
            count, counted = counter()
            {{Thread("first")}}
            {{Thread("second")}}
            def check():
                threads = [Thread(target=first, args=(0,)), Thread(target=second, args=(1,))]
                for thread in threads: thread.start()
                for thread in threads: thread.join()
                possible(repr((results, box.n, box.list, items, table, counted(), Box.shared)), True)
            """;
    }
}
