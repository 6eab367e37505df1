namespace Interview.Playback.Narrators.Sagas;

/// <summary>The slots of a saga. By default, it books a trip.</summary>
/// <param name="Notice">What another service sends about the first step.</param>
/// <param name="Claim">What that notice says.</param>
/// <param name="Leak">What the notice did, in the past tense.</param>
internal sealed record SagaWords(
    Slot Item, Slot Verb, Slot Done, Slot Refusal, Slot Notice, Slot Claim, Slot Leak, IReadOnlyList<Slot> Steps)
{
    private static readonly string[] Bookings =
        ["Flight", "Hotel", "Car", "Train", "Tour", "Ferry", "Dinner", "Museum"];

    public IReadOnlyList<Slot> All => [Item, Verb, Done, Refusal, Notice, Claim, Leak, .. Steps];

    /// <summary>Whether the steps are the scenario's own bookings, and not a question's.</summary>
    public bool IsTrip => Item.IsDefault && Steps.All(step => step.IsDefault);

    /// <summary>Reads the slots.</summary>
    /// <param name="pivot">The one-based step that can't be undone, or 0.</param>
    public static SagaWords Create(Func<string, string, Slot> getSlot, int steps, int pivot) => new(
        getSlot("item", "trip"),
        getSlot("verb", "book"),
        getSlot("done", "booked"),
        getSlot("refusal", "none left"),
        getSlot("notice", "email"),
        getSlot("claim", "your flight is booked"),
        getSlot("leak", "confirmed the flight"),
        [.. Enumerable.Range(1, steps).Select(step => getSlot(GetSlotName(step, pivot), Bookings[step - 1]))]);

    /// <summary>A step's name within a sentence.</summary>
    public string GetName(int step) => IsTrip ? Steps[step].Text.ToLowerInvariant() : Steps[step].Text;

    /// <summary>The pivot has its own slot, so that each name stays with its step when the pivot moves.</summary>
    private static string GetSlotName(int step, int pivot)
    {
        if (step == pivot)
        {
            return "pivot";
        }

        return $"step-{(pivot > 0 && step > pivot ? step - 1 : step)}";
    }
}
