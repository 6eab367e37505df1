using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Interview.Simulation.Kernel.Shapes;

/// <summary>A type's fields and its machine-independent size estimate.</summary>
internal sealed class Shape
{
    private const int ReferenceBytes = 8;
    private const BindingFlags Declared =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ConcurrentDictionary<Type, Shape> Known = new();

    private Shape(Type type)
    {
        IsValue = type.IsValueType;
        IsCode = type.IsPointer || type.IsAssignableTo(typeof(Delegate)) || type.IsAssignableTo(typeof(MemberInfo));
        Fields = type.IsPrimitive || IsCode ? [] : [.. FieldsOf(type)];
        Links = [.. Fields.Where(field => HoldsObjects(field.FieldType))];
        Bytes = type.IsPrimitive ? SizeOf(type) : Fields.Sum(field => GetInlineSize(field.FieldType));
        Bytes *= type.GetCustomAttribute<InlineArrayAttribute>()?.Length ?? 1;
        if (type.IsArray)
        {
            var itemType = type.GetElementType()!;
            ItemBytes = GetInlineSize(itemType);
            HasLinkedItems = HoldsObjects(itemType);
        }
    }

    public bool IsValue { get; }

    /// <summary>Whether the type is a delegate, pointer, or reflection object rather than state data.</summary>
    public bool IsCode { get; }

    public FieldInfo[] Fields { get; }

    /// <summary>The fields through which other objects are reached.</summary>
    public FieldInfo[] Links { get; }

    /// <summary>The bytes of the fields, without the objects that they refer to.</summary>
    public int Bytes { get; }

    /// <summary>The bytes of an item, for an array.</summary>
    public int ItemBytes { get; }

    /// <summary>Whether other objects are reached through the items of an array.</summary>
    public bool HasLinkedItems { get; }

    public static Shape Of(Type type) => Known.GetOrAdd(type, static type => new(type));

    private static IEnumerable<FieldInfo> FieldsOf(Type? type)
    {
        if (type is null)
        {
            return [];
        }

        return FieldsOf(type.BaseType).Concat(type.GetFields(Declared).OrderBy(field => field.MetadataToken));
    }

    private static bool HoldsObjects(Type type) => type.IsValueType ? Of(type).Links.Length > 0 : !type.IsPointer;

    private static int GetInlineSize(Type type) => type.IsValueType ? Of(type).Bytes : ReferenceBytes;

    private static int SizeOf(Type primitive) =>
        primitive == typeof(nint) || primitive == typeof(nuint)
            ? ReferenceBytes
            : RuntimeHelpers.SizeOf(primitive.TypeHandle);
}
