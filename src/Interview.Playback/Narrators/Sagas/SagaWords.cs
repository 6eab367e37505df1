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

    public static SagaWords Create(Func<string, string, Slot> getSlot, int steps) => new(
        getSlot("item", "trip"),
        getSlot("verb", "book"),
        getSlot("done", "booked"),
        getSlot("refusal", "none left"),
        getSlot("notice", "email"),
        getSlot("claim", "your flight is booked"),
        getSlot("leak", "confirmed the flight"),
        [.. Bookings.Take(steps).Select((booking, index) => getSlot($"step-{index + 1}", booking))]);

    /// <summary>A step's name within a sentence.</summary>
    public string GetName(int step) => IsTrip ? Steps[step].Text.ToLowerInvariant() : Steps[step].Text;
}
