namespace Interview.Simulation.Histories.Cores;

/// <summary>Infers a register's value before and after an operation.</summary>
internal static class RegisterEffects
{
    /// <summary>Returns the value that the register must hold for an operation, or null if any value works.</summary>
    public static string? Needs(Operation<Request, string> operation) => operation switch
    {
        { End: OperationEnd.Returned, Input.Verb: Verb.Read } => operation.Result,
        { End: OperationEnd.Returned, Input.Verb: Verb.CompareAndSet, Result: "yes" } => operation.Input.Expected,
        _ => null,
    };

    /// <summary>Returns the register's value after a completed operation, or null if unknown.</summary>
    public static string? Leaves(Operation<Request, string> operation)
    {
        if (operation.End != OperationEnd.Returned)
        {
            return null;
        }

        return operation.Input.Verb == Verb.Read ? operation.Result : Stores(operation);
    }

    /// <summary>Returns the value that an operation may have written, or null.</summary>
    public static string? Stores(Operation<Request, string> operation) =>
        operation.Input.Verb == Verb.Read || operation.Result == "no" ? null : operation.Input.Value;
}
