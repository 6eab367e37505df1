namespace Interview.Simulation.Designs;

/// <summary>Checks whether work with a deadline has to wait behind a backlog.</summary>
public static class BacklogCheck
{
    public static IEnumerable<DesignFinding> Run(IReadOnlyList<RoutedFlow> paths)
    {
        if (FindBacklogPath(paths) is not { } bulk)
        {
            yield break;
        }

        if (!bulk.Stops.Any(box => box.Kind == BoxKind.Queue))
        {
            yield return new(DesignRule.NoQueue, Flow: bulk.Flow);
            yield break;
        }

        foreach (var urgent in paths)
        {
            var queues = ListSharedQueues(bulk, urgent);
            if (queues.Count == 0 || queues.Exists(queue => queue.IsFifo == false))
            {
                continue;
            }

            var unknownOrderQueue = queues.Find(queue => queue.IsFifo is null);
            yield return unknownOrderQueue is null
                ? new(DesignRule.Blocked, queues[0], urgent.Flow)
                : new(DesignRule.MayBeBlocked, unknownOrderQueue, urgent.Flow);
        }
    }

    public static RoutedFlow? FindBacklogPath(IReadOnlyList<RoutedFlow> paths) =>
        paths.FirstOrDefault(path => path.Flow.Backlog is not null && path.Home is not null);

    private static List<DesignBox> ListSharedQueues(RoutedFlow bulk, RoutedFlow urgent)
    {
        if (urgent.Flow.Deadline is not { } deadline || bulk.Flow.Backlog!.Seconds <= deadline)
        {
            return [];
        }

        // At best, the backlog waits in a queue of its own, and only passes through the shared ones.
        var queues = bulk.Stops.Where(box => box.Kind == BoxKind.Queue).ToList();
        return queues.TrueForAll(urgent.Stops.Contains) ? queues : [];
    }
}
