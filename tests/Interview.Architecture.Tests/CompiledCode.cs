using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Interview.Architecture.Tests;

/// <summary>The product's assemblies, with the source files and the references of their types.</summary>
/// <remarks>Mono.Cecil isn't thread-safe, so this project's tests run one at a time.</remarks>
internal static class CompiledCode
{
    /// <summary>The types that aren't nested.</summary>
    public static IReadOnlyList<TypeDefinition> Types { get; } =
    [
        .. from project in Repository.Files("src", "*.csproj")
           let path = Path.Combine(AppContext.BaseDirectory, $"{Path.GetFileNameWithoutExtension(project)}.dll")
           from type in ModuleDefinition.ReadModule(path, new() { ReadSymbols = true, InMemory = true }).Types
           where type.Namespace.StartsWith("Interview.", StringComparison.Ordinal)
           select type,
    ];

    public static IEnumerable<TypeDefinition> ListTypesOf(string project) =>
        Types.Where(type => type.Module.Assembly.Name.Name == project);

    /// <summary>Lists a type's methods, including its lambdas and state machines.</summary>
    public static IEnumerable<MethodDefinition> ListMethods(this TypeDefinition type) =>
        type.Methods.Concat(type.NestedTypes.SelectMany(ListMethods));

    /// <summary>Returns null for a method that has no source, such as one that the compiler generated.</summary>
    public static string? FindSourceFile(this MethodDefinition method) =>
        method.DebugInformation.SequencePoints.FirstOrDefault(point => !point.IsHidden)?.Document.Url;

    /// <summary>Lists the members, types, and constants that a method's body refers to.</summary>
    public static IEnumerable<object> ListOperands(this MethodDefinition method) =>
        method.Body?.Instructions.Select(instruction => instruction.Operand).OfType<object>() ?? [];

    public static IEnumerable<MemberReference> ListReferences(this MethodDefinition method) =>
        method.ListOperands().OfType<MemberReference>();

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

    /// <summary>Includes the type's using directives, because a constant leaves no reference behind.</summary>
    public static IEnumerable<string> ListUsedNamespaces(this TypeDefinition type)
    {
        var methods = type.ListMethods().ToList();
        MemberReference?[] references =
        [
            type.BaseType,
            .. type.Interfaces.Select(implemented => implemented.InterfaceType),
            .. type.Fields.Select(field => field.FieldType),
            .. methods.Select(method => method.ReturnType),
            .. methods.SelectMany(method => method.Parameters).Select(parameter => parameter.ParameterType),
            .. methods.SelectMany(ListReferences),
        ];
        return references.OfType<MemberReference>().SelectMany(ListTypes).Select(used => used.Namespace)
            .Union(methods.SelectMany(method => ListImports(method.DebugInformation.Scope?.Import)));
    }

    private static IEnumerable<string> ListImports(ImportDebugInformation? scope) => scope is null
        ? []
        : scope.Targets.Select(target => target.Namespace ?? target.Type.Namespace).Concat(ListImports(scope.Parent));
}
