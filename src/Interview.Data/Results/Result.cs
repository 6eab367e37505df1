namespace Interview.Data.Results;

/// <summary>What a command returns: its value, or the reason why it changed nothing.</summary>
/// <remarks>The default value is neither, so never return <c>default</c>.</remarks>
public union Result<T>(T, Refusal)
    where T : notnull
{
    /// <summary>Why the command was refused, or null if it succeeded.</summary>
    public Refusal? Refusal => Value as Refusal;

    /// <summary>Converts the value, and keeps a refusal as it is.</summary>
    public Result<TOther> Map<TOther>(Func<T, TOther> convert)
        where TOther : notnull => this switch
        {
            Refusal refusal => refusal,
            T value => convert(value),
        };
}
