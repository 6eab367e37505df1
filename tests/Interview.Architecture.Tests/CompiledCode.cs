using Mono.Cecil;

namespace Interview.Architecture.Tests;

/// <summary>The product's assemblies, with the source files and the references of their types.</summary>
internal static class CompiledCode
{
    /// <summary>The types that aren't nested, by full name.</summary>
    public static Dictionary<string, TypeDefinition> LoadTypes() => Repository.Files("src", "*.csproj")
        .Select(project => Path.Combine(AppContext.BaseDirectory, $"{Path.GetFileNameWithoutExtension(project)}.dll"))
        .SelectMany(path => ModuleDefinition.ReadModule(path, new() { ReadSymbols = true, InMemory = true }).Types)
        .Where(type => type.Namespace.StartsWith("Interview.", StringComparison.Ordinal))
        .ToDictionary(type => type.FullName);

    /// <summary>Lists a type's methods, including its lambdas and state machines.</summary>
    public static IEnumerable<MethodDefinition> ListMethods(this TypeDefinition type) =>
        type.Methods.Concat(type.NestedTypes.SelectMany(ListMethods));

    /// <summary>Returns null for a method that has no source, such as one that the compiler generated.</summary>
    public static string? FindSourceFile(this MethodDefinition method) =>
        method.DebugInformation.SequencePoints.FirstOrDefault(point => !point.IsHidden)?.Document.Url;

    public static IEnumerable<MemberReference> ListReferences(this MethodDefinition method) =>
        method.Body?.Instructions.Select(instruction => instruction.Operand).OfType<MemberReference>() ?? [];

    /// <summary>Lists the outermost types that a reference names, including its type arguments.</summary>
    public static IEnumerable<TypeReference> ListTypes(MemberReference reference) => reference switch
    {
        GenericParameter => [],
        GenericInstanceType type => type.GenericArguments.Append(type.ElementType).SelectMany(ListTypes),
        GenericInstanceMethod method => method.GenericArguments.Append(method.DeclaringType).SelectMany(ListTypes),
        TypeSpecification type => ListTypes(type.ElementType),
        TypeReference { DeclaringType: null } type => [type],
        _ => ListTypes(reference.DeclaringType),
    };
}
