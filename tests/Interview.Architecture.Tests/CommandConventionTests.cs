namespace Interview.Architecture.Tests;

/// <summary>There's one way to protect a form, and one way for a command to refuse.</summary>
public sealed class CommandConventionTests
{
    [Fact]
    public void Nothing_uses_antiforgery_tokens() => Repository.AssertNone(
        from type in CompiledCode.ListTypesOf("Interview.Web")
        from used in type.ListMethods().SelectMany(CompiledCode.ListReferences).SelectMany(CompiledCode.ListTypes)
        where used.Name is "AntiforgeryToken" or "IAntiforgery" or "AntiforgeryApplicationBuilderExtensions"
        select $"{type.FullName} uses {used.Name}. Put <FormOwner /> into the form instead.");

    [Fact]
    public void Data_has_no_outcome_enum_and_no_second_result_type() => Repository.AssertNone(
        from type in CompiledCode.ListTypesOf("Interview.Data")
        where (type.IsEnum && type.Name.EndsWith("Outcome", StringComparison.Ordinal))
            || (type.Name.EndsWith("Result`1", StringComparison.Ordinal) && type.Name != "Result`1")
        select $"{type.FullName} should be a Result<T> with a Refusal.");
}
