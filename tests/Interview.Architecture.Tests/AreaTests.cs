using Mono.Cecil;

namespace Interview.Architecture.Tests;

/// <summary>The areas of Web depend in one direction.</summary>
/// <remarks>An area is a namespace. The IDE0130 analyzer checks that namespaces follow folders.</remarks>
public class AreaTests
{
    /// <summary>Each may use only those before it.</summary>
    private static readonly string[] Areas =
        ["Shared", "Accounts", "Simulations", "Library", "Interviews", "Study", "Hiring", "Site"];

    private static readonly TypeDefinition[] WebTypes =
        [.. CompiledCode.ListTypesOf("Interview.Web").Where(type => type.Name != "_Imports")];

    [Fact]
    public void An_area_uses_only_the_areas_below_it() => Repository.AssertNone(
        from type in WebTypes
        from used in type.ListUsedNamespaces()
        where FindArea(used) > FindArea(type.Namespace)
        select $"{type.FullName} uses {used}");

    [Fact]
    public void Every_type_is_in_an_area() =>
        Repository.AssertNone(WebTypes.Where(type => FindArea(type.Namespace) < 0).Select(type => type.FullName));

    /// <summary>Returns the position of a namespace's area, or -1 if it has none.</summary>
    private static int FindArea(string name) =>
        name.Split('.') is ["Interview", "Web", var area, ..] ? Array.IndexOf(Areas, area) : -1;
}
