using Interview.Benchmarks;
using Interview.Benchmarks.Apps;

// Measures the app end to end and prints a table. The arguments select the measurements.
const int MaxMinutes = 30;
var chosen = args
    .SelectMany(name => name == KnownMeasurements.Load ? KnownMeasurements.LoadTests.Select(item => item.Name) : [name])
    .ToHashSet(StringComparer.Ordinal);
var known = KnownMeasurements.All.Select(item => item.Name).ToArray();
if (chosen.Except(known, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
{
    Console.Error.WriteLine($"There is no measurement \"{unknown}\". There are: "
        + $"{string.Join(", ", known)}, and {KnownMeasurements.Load} for the first "
        + $"{KnownMeasurements.LoadTests.Length}.");
    return 1;
}

using var stop = new CancellationTokenSource();
Console.CancelKeyPress += (_, press) =>
{
    // Stop the child servers before exiting.
    press.Cancel = true;
    stop.Cancel();
};

await using var apps = new PublishedApps();
Console.WriteLine(Figure.Head);
var status = 0;
foreach (var (name, measure) in KnownMeasurements.All.Where(item => chosen.Count == 0 || chosen.Contains(item.Name)))
{
    using var enough = CancellationTokenSource.CreateLinkedTokenSource(stop.Token);
    enough.CancelAfter(TimeSpan.FromMinutes(MaxMinutes));
    try
    {
        await foreach (var figure in measure(apps, enough.Token))
        {
            Console.WriteLine(figure);
        }
    }
    catch (Exception reason)
    {
        status = 1;
        if (stop.IsCancellationRequested)
        {
            break;
        }

        // One failure shouldn't prevent the remaining measurements.
        var why = enough.IsCancellationRequested ? $"over {MaxMinutes} minutes" : reason.Message;
        Console.WriteLine(new Figure(name, $"not measured: {why.ReplaceLineEndings(" ")}"));
    }
}

return status;
