using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.CartMerge;

/// <summary>Builds the trace of both devices' changes and the merge.</summary>
internal static class CartMergeTrace
{
    private const int Phone = 0;
    private const int Laptop = 1;

    public static Trace Build(CartMergeModel model)
    {
        var trace = new TraceBuilder([new Lane("phone", "client"), new Lane("laptop", "client")]);
        var start = CartMergeModel.Format(model.Start);
        trace.Add(Phone, TraceEventKind.Local, "The phone goes offline with the cart.", new StateChange("cart", start));
        trace.Add(Laptop, TraceEventKind.Local, "The laptop has the same cart.", new StateChange("cart", start));
        if (model.IsInTurn)
        {
            EditOnLaptop(trace, model);
            var sent = trace.Add(Laptop, TraceEventKind.Send, "The laptop briefly reaches the phone.");
            var copy = new StateChange("cart", CartMergeModel.Format(model.Laptop));
            trace.Receive(Phone, sent, "The phone takes the laptop's cart.", copy);
            EditOnPhone(trace, model);
        }
        else
        {
            EditOnPhone(trace, model);
            EditOnLaptop(trace, model);
        }

        var fromPhone = trace.Add(Phone, TraceEventKind.Send, "The phone is back and sends its cart.");
        var fromLaptop = trace.Add(Laptop, TraceEventKind.Send, "The laptop sends its cart.");
        var merged = new StateChange("cart", model.Cart);
        trace.Receive(Phone, fromLaptop, "The phone merges in the laptop's cart.", merged);
        trace.Receive(Laptop, fromPhone, "The laptop merges in the phone's cart.", merged);
        AddViolations(trace, model);
        return trace.Build();
    }

    public static string GetName(CartDevice device) => device == CartDevice.Phone ? "phone" : "laptop";

    private static void EditOnPhone(TraceBuilder trace, CartMergeModel model) => trace.Add(
        Phone,
        TraceEventKind.Local,
        model.AddsJam ? "The phone removes eggs, and adds jam." : "The phone removes eggs.",
        new StateChange("cart", CartMergeModel.Format(model.Phone)));

    private static void EditOnLaptop(TraceBuilder trace, CartMergeModel model)
    {
        trace.Add(
            Laptop,
            TraceEventKind.Local,
            model.AddsAgain ? "The laptop adds tea, and eggs again." : "The laptop adds tea.",
            new StateChange("cart", CartMergeModel.Format(model.Laptop)));
        trace.Name("adds tea");
    }

    private static void AddViolations(TraceBuilder trace, CartMergeModel model)
    {
        foreach (var item in model.Lost)
        {
            var device = CartMergeModel.GetAdder(item);
            trace.Add(
                device == CartDevice.Phone ? Phone : Laptop,
                TraceEventKind.Violation,
                $"The {GetName(device)} added {item}, but the cart has no {item}.");
        }

        foreach (var item in model.Returned)
        {
            trace.Add(Phone, TraceEventKind.Violation, $"The phone removed {item}, but the cart has {item} again.");
        }

        if (model.IsFalseConflict)
        {
            trace.Add(Phone, TraceEventKind.Violation, "The user had to merge a cart with its own older version.");
        }
    }
}
