using System.Runtime.ExceptionServices;

namespace Interview.Simulation.Histories;

/// <summary>A search that runs in parallel but is charged to the shared budget as if it had run sequentially.</summary>
/// <param name="search">The search.</param>
/// <param name="budget">The limit on states explored.</param>
internal sealed class SpeculativeSearch(Func<StateBudget, OrderSearchResult> search, StateBudget budget)
{
    private OrderSearchResult? _found;
    private ExceptionDispatchInfo? _fault;

    /// <summary>Runs the search on the calling thread.</summary>
    public void Run()
    {
        try
        {
            _found = search(budget);
        }
        catch (Exception fault)
        {
            // Defer the exception, because an earlier search may end the check first.
            _fault = ExceptionDispatchInfo.Capture(fault);
        }
    }

    /// <summary>Charges the shared budget and returns the result, or Unknown if too little budget remained.</summary>
    public OrderSearchResult Charge(StateBudget whole)
    {
        if (!whole.TryTake(budget.Used))
        {
            return OrderSearchResult.Unknown;
        }

        _fault?.Throw();
        return _found!;
    }
}
