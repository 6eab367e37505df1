namespace Interview.Judge.Tests;

/// <summary>Writes small concurrent programs that satisfy or violate the assumptions of each reduction.</summary>
internal static class ConcurrentProgramGenerator
{
    private static readonly string[][] Themes =
    [
        [
            "with locks[0]: box.n += 1", "with locks[0], locks[1]: seen = box.n", "with locks[1], locks[0]: box.n = 2",
            "if locks[0].acquire(False): seen = 7; locks[0].release()", "seen = int(locks[0].locked())",
            "locks[0] = Lock()", "locks.reverse()", "locks[0].release()", "with locks[0]: pass",
            "if locks[0].acquire(timeout=99): seen = 7; locks[0].release()",
        ],
        [
            "with changed: box.n += 1; changed.notify()", "with changed: changed.notify_all()", "changed.notify()",
            "with changed: changed.wait_for(lambda: box.n)", "with changed: seen = int(changed.wait(1))",
            "with changed: changed.wait_for(lambda: box.n, 99)", "event.set()", "event.clear()", "event.wait()",
        ],
        [
            "with permits: box.n += 1", "permits.release()", "permits.acquire()", "seen = int(permits.acquire(False))",
            "with permits: pass", "while not box.n: time.sleep(1)", "time.sleep(60 * box.n)", "crash()",
        ],
        [
            "mine.append(seen)", "box.items = mine", "seen = len(box.items)", "box.items[0] = 4", "seen = sum(mine)",
            "for item in box.items: seen += item", "mine[0] += 1", "box.items = mine; mine[0] = 8; mine[0] = 9",
            "seen = get_ident()", "seen = active_count()",
        ],
        [
            "seen = pool.submit(bump).result()", "seen = int(pool.submit(bump).done())", "pool.shutdown()",
            "with ThreadPoolExecutor(1) as own: own.submit(bump)", "seen = int(pool.submit(bump).cancel())",
            "seen = len(wait([pool.submit(bump)], 1).done)", "late.start()", "late.join()",
        ],
    ];

    private static readonly string[] Common =
        ["box.n += 1", "seen = box.n", "seen = bump()", "seen += choose(0, 1)", "assert box.n != 2"];

    private static readonly string[] Endings =
    [
        "for thread in threads: thread.join()", "for thread in threads: thread.join()", "threads[1].join()",
        "for thread in threads[1:]: thread.join()", "for thread in threads: thread.join(); box.n *= 2",
        "box.n += 2; permits.release(); time.sleep(1)", "for thread in threads: thread.join(99)",
    ];

    /// <summary>A program whose check reports each way in which it can end as a possibility.</summary>
    public static string Generate(Random random)
    {
        string Pick(params string[] options) => options[random.Next(options.Length)];
        var theme = Themes[random.Next(Themes.Length)];
        string Worker(string name) => $"def {name}():\n    seen, mine = 0, [1]\n    try:\n"
            + $"        {Pick([.. theme, .. Common])}\n        {Pick(theme)}\n"
            + "    except (RuntimeError, ValueError):\n        seen = -1\n"
            + $"    {Pick("results.add(seen)", "if seen: results.add(seen)")}\n";
        return $"""
            from concurrent.futures import ThreadPoolExecutor, wait
            class Box:
                def __init__(self): self.n, self.items = 0, [0]
            @atomic
            def bump():
                box.n += 1
                return box.n
            box, results, locks, event = Box(), set(), [Lock(), Lock()], Event()
            changed, permits = Condition({Pick("", "Lock()")}), {Pick("Semaphore", "BoundedSemaphore")}(1)
            pool, late = ThreadPoolExecutor({Pick("1", "4")}), Thread(target=bump)
            {Worker("first")}
            {Worker("second")}
            @atomic
            def report():
                possible(repr((box.n, box.items, results)), True)
                possible("The rare case", {Pick("True", "True", "box.n == 1", "len(results) == 2")})
            def check():
                targets = {Pick("first, second", "first, second", "first, first", "first, first, bump")}
                threads = [Thread(target=target) for target in targets]
                for thread in threads: thread.start()
                {Pick(Endings)}
                {Pick("report()", "report()", "report(); time.sleep(1)")}
            """;
    }
}
