using System.Collections.Immutable;
using Interview.Simulation.Clocks;
using Interview.Simulation.DataTypes;

namespace Interview.Simulation.Scenarios.CartMerge;

/// <summary>A cart of milk and eggs; the phone removes eggs, the laptop adds tea, and then they merge.</summary>
public sealed class CartMergeModel
{
    private const int PhoneReplica = 1;
    private const int LaptopReplica = 2;

    private static readonly ImmutableArray<string> Products = ["milk", "eggs", "tea"];

    public CartMergeModel(Settings settings)
    {
        Kind = settings.Text(CartMergeScenario.Merge);
        AddsAgain = settings.IsOn(CartMergeScenario.AddsAgain);
        var start = new OrSet<string>().Add(PhoneReplica, "milk").Add(PhoneReplica, "eggs");
        var phone = start.Remove("eggs");
        var laptop = start.Add(LaptopReplica, "tea");
        if (AddsAgain)
        {
            laptop = laptop.Add(LaptopReplica, "eggs");
        }

        Start = Sorted(start.Elements);
        Phone = Sorted(phone.Elements);
        Laptop = Sorted(laptop.Elements);
        Merged = Kind switch
        {
            CartMergeScenario.Union => Sorted(Phone.Union(Laptop, StringComparer.Ordinal)),
            CartMergeScenario.LwwPhone => LastWriterWins(phoneTime: 2, laptopTime: 1),
            CartMergeScenario.LwwLaptop => LastWriterWins(phoneTime: 1, laptopTime: 2),
            _ => Sorted(phone.Merge(laptop).Elements),
        };
    }

    public string Kind { get; }

    public bool AddsAgain { get; }

    public ImmutableArray<string> Start { get; }

    public ImmutableArray<string> Phone { get; }

    public ImmutableArray<string> Laptop { get; }

    public ImmutableArray<string> Merged { get; }

    public string Cart => Format(Merged);

    /// <summary>What the laptop added.</summary>
    public ImmutableArray<string> Added => AddsAgain ? ["eggs", "tea"] : ["tea"];

    public ImmutableArray<string> Lost => [.. Added.Except(Merged, StringComparer.Ordinal)];

    public ImmutableArray<string> Returned =>
        [.. Merged.Where(item => string.Equals(item, "eggs", StringComparison.Ordinal) && !AddsAgain)];

    public string Rule => Kind switch
    {
        CartMergeScenario.Union => "Every item in either cart",
        CartMergeScenario.LwwPhone => "The phone's cart has the later timestamp and replaces the other",
        CartMergeScenario.LwwLaptop => "The laptop's cart has the later timestamp and replaces the other",
        _ => "Items in both carts, plus items with a tag that the other device has never seen",
    };

    public static string Format(ImmutableArray<string> items) => $"{{{string.Join(", ", items)}}}";

    private ImmutableArray<string> LastWriterWins(int phoneTime, int laptopTime) =>
        new LwwRegister<ImmutableArray<string>, Stamp>(Phone, new Stamp(phoneTime, PhoneReplica))
            .Write(Laptop, new Stamp(laptopTime, LaptopReplica)).Value;

    private static ImmutableArray<string> Sorted(IEnumerable<string> items)
    {
        var all = items.ToImmutableArray();
        return [.. Products.Where(item => all.Contains(item, StringComparer.Ordinal))];
    }
}
