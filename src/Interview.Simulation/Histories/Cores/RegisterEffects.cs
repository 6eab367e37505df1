namespace Interview.Simulation.Histories.Cores;

/// <summary>Infers a register's value before and after an operation.</summary>
internal static class RegisterEffects
{
    /// <summary>Returns the value that the register must hold for an operation, or null if any value works.</summary>
    public static string? Needs(Operation<Request, string> one) => one switch
    {
        { End: OperationEnd.Returned, Input.Verb: Verb.Read } => one.Result,
        { End: OperationEnd.Returned, Input.Verb: Verb.CompareAndSet, Result: "yes" } => one.Input.Expected,
        _ => null,
    };

    /// <summary>Returns the register's value after a completed operation, or null if unknown.</summary>
    public static string? Leaves(Operation<Request, string> one) =>
        one.End != OperationEnd.Returned ? null : one.Input.Verb == Verb.Read ? one.Result : Stores(one);

    /// <summary>Returns the value that an operation may have written, or null.</summary>
    public static string? Stores(Operation<Request, string> one) =>
        one.Input.Verb == Verb.Read || one.Result == "no" ? null : one.Input.Value;
}
