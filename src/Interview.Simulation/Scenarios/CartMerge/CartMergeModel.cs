using System.Collections.Immutable;
using Interview.Simulation.Clocks;
using Interview.Simulation.DataTypes;

namespace Interview.Simulation.Scenarios.CartMerge;

/// <summary>A cart of milk and eggs; the laptop adds tea, the phone removes eggs, and then they sync.</summary>
/// <remarks>
/// The sync first compares the carts' stamps, if they have any. It merges only if neither cart replaces the other, as
/// in Dynamo (SOSP 2007, section 4.4). The laptop edits at 10:01, and the phone at 10:03.
/// </remarks>
public sealed class CartMergeModel
{
    private const int LaptopMinute = 1;
    private const int PhoneMinute = 3;
    private const int SkewMinutes = 5;

    private static readonly ImmutableArray<string> Products = ["milk", "eggs", "tea", "jam"];

    private readonly CartCopy _phone;
    private readonly CartCopy _laptop;

    public CartMergeModel(Settings settings)
    {
        Kind = settings.Text(CartMergeScenario.Merge);
        AddsAgain = settings.IsOn(CartMergeScenario.AddsAgain);
        StampKind = settings.Text(CartMergeScenario.Stamp);
        Comparison = settings.Text(CartMergeScenario.Replace);
        IsInTurn = settings.Text(CartMergeScenario.Edits) == CartMergeScenario.InTurn;
        AddsJam = settings.Text(CartMergeScenario.Edits) == CartMergeScenario.Uneven;
        HasFastClock = settings.IsOn(CartMergeScenario.FastClock);

        var minute = HasFastClock ? LaptopMinute + SkewMinutes : LaptopMinute;
        _laptop = Added.Aggregate(CartCopy.Start, (cart, item) => cart.Add(CartCopy.Laptop, item, minute));
        _phone = (IsInTurn ? _laptop : CartCopy.Start).Remove(CartCopy.Phone, "eggs", PhoneMinute);
        if (AddsJam)
        {
            _phone = _phone.Add(CartCopy.Phone, "jam", PhoneMinute);
        }

        Winner = FindWinner();
        Merged = Sync();
    }

    public string Kind { get; }

    public bool AddsAgain { get; }

    /// <summary>The kind of stamp that each cart carries.</summary>
    public string StampKind { get; }

    /// <summary>The rule by which one stamp replaces another.</summary>
    public string Comparison { get; }

    public bool HasStamps => StampKind != CartMergeScenario.NoStamp;

    /// <summary>Whether the phone gets the laptop's cart before it makes its own change.</summary>
    public bool IsInTurn { get; }

    /// <summary>Whether the phone makes a second edit.</summary>
    public bool AddsJam { get; }

    /// <summary>Whether the laptop's clock is five minutes fast.</summary>
    public bool HasFastClock { get; }

    public ImmutableArray<string> Start { get; } = Sorted(CartCopy.Start.Items.Elements);

    public ImmutableArray<string> Phone => Sorted(_phone.Items.Elements);

    public ImmutableArray<string> Laptop => Sorted(_laptop.Items.Elements);

    public string StartStamp => CartCopy.Start.FormatStamp(StampKind);

    public string PhoneStamp => _phone.FormatStamp(StampKind);

    public string LaptopStamp => _laptop.FormatStamp(StampKind);

    /// <summary>The device whose stamp replaces the other's cart, or null if the carts are merged.</summary>
    public CartDevice? Winner { get; }

    /// <summary>Whether the sync keeps both carts, and leaves the merge to the user.</summary>
    public bool AsksUser => Winner is null && Kind == CartMergeScenario.Ask;

    /// <summary>Whether the user is asked, although one cart already includes the other's changes.</summary>
    public bool IsFalseConflict => AsksUser && _phone.Vector.Compare(_laptop.Vector) != Causality.Concurrent;

    public ImmutableArray<string> Merged { get; }

    public string Cart => Format(Merged);

    /// <summary>What the laptop added.</summary>
    public ImmutableArray<string> Added => AddsAgain ? ["eggs", "tea"] : ["tea"];

    /// <summary>The additions that no one removed, and that are missing after the sync.</summary>
    public ImmutableArray<string> Lost => [.. Intended.Except(Merged, StringComparer.Ordinal)];

    public ImmutableArray<string> Returned => [.. Merged.Except(Intended, StringComparer.Ordinal)];

    public string Rule => (Winner, Kind) switch
    {
        (CartDevice.Phone, _) => $"The phone's {PhoneStamp} replaces the laptop's {LaptopStamp}",
        (CartDevice.Laptop, _) => $"The laptop's {LaptopStamp} replaces the phone's {PhoneStamp}",
        (_, CartMergeScenario.Union) => "Every item in either cart",
        (_, CartMergeScenario.LwwPhone) => "The phone's cart has the later timestamp and replaces the other",
        (_, CartMergeScenario.LwwLaptop) => "The laptop's cart has the later timestamp and replaces the other",
        (_, CartMergeScenario.Ask) => "The user sees both carts, and keeps every change",
        _ => "Items in both carts, plus items with a tag that the other device has never seen",
    };

    /// <summary>The cart that has every change.</summary>
    private ImmutableArray<string> Intended => Sorted(_phone.Items.Merge(_laptop.Items).Elements);

    public static string Format(ImmutableArray<string> items) => $"{{{string.Join(", ", items)}}}";

    /// <summary>Returns the device that added an item.</summary>
    public static CartDevice GetAdder(string item) => item == "jam" ? CartDevice.Phone : CartDevice.Laptop;

    private CartDevice? FindWinner()
    {
        if (Replaces(_phone, _laptop))
        {
            return CartDevice.Phone;
        }

        return Replaces(_laptop, _phone) ? CartDevice.Laptop : null;
    }

    private bool Replaces(CartCopy cart, CartCopy other)
    {
        var leads = cart.GetStamp(StampKind).Zip(other.GetStamp(StampKind), (own, rival) => own - rival).ToList();
        var isAhead = leads.Sum() > 0;
        return isAhead && Comparison switch
        {
            CartMergeScenario.NoneLower => leads.All(lead => lead >= 0),
            CartMergeScenario.AllHigher => leads.All(lead => lead > 0),
            CartMergeScenario.HigherTotal => true,
            _ => false,
        };
    }

    private ImmutableArray<string> Sync() => (Winner, Kind) switch
    {
        (CartDevice.Phone, _) => Phone,
        (CartDevice.Laptop, _) => Laptop,
        (_, CartMergeScenario.Union) => Sorted(Phone.Union(Laptop, StringComparer.Ordinal)),
        (_, CartMergeScenario.LwwPhone) => LastWriterWins(phoneTime: 2, laptopTime: 1),
        (_, CartMergeScenario.LwwLaptop) => LastWriterWins(phoneTime: 1, laptopTime: 2),
        _ => Intended,
    };

    private ImmutableArray<string> LastWriterWins(int phoneTime, int laptopTime) =>
        new LwwRegister<ImmutableArray<string>, Stamp>(Phone, new Stamp(phoneTime, CartCopy.Phone))
            .Write(Laptop, new Stamp(laptopTime, CartCopy.Laptop)).Value;

    private static ImmutableArray<string> Sorted(IEnumerable<string> items)
    {
        var all = items.ToImmutableArray();
        return [.. Products.Where(item => all.Contains(item, StringComparer.Ordinal))];
    }
}
