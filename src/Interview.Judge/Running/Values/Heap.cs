using System.Buffers;
using System.Numerics;

namespace Interview.Judge.Running.Values;

/// <summary>All objects of a running program, in one array. It never moves, so spans into it stay valid.</summary>
/// <remarks>
/// A state is the array after a copying collection (C. J. Cheney, "A Nonrecursive List Compacting Algorithm", 1970).
/// That drops garbage and orders objects by how they're reached, so equal states are equal arrays.
/// </remarks>
internal sealed class Heap(Budget budget) : IDisposable
{
    public const int Capacity = 1 << 19;

    /// <summary>
    /// The maximum cells in a snapshot. Larger arrays would go on the large object heap, which is collected too late
    /// for a search.
    /// </summary>
    public const int MaxSnapshotCells = 20_000;

    // A header has the kind in five bits, then these flags, then the length.
    private const int KindMask = (1 << 5) - 1;
    private const int HasRoom = 1 << 5;
    private const int Constant = 1 << 6;
    private const int LengthShift = 7;

    // Each operation spends one unit of the work budget for this many cells.
    private const int SplicedCellsPerUnit = 16;
    private const int CompactedCellsPerUnit = 2;
    private const int LoadedCellsPerUnit = 32;
    private const int ReservedCellsPerUnit = 8;

    private readonly Value[] _copy = ArrayPool<Value>.Shared.Rent(Capacity);

    public Value[] Cells { get; } = ArrayPool<Value>.Shared.Rent(Capacity);

    /// <summary>The address of the next object.</summary>
    public int Top { get; private set; }

    /// <summary>The root object of the loaded snapshot.</summary>
    public static Value Root => Value.Of(Tag.Object, 0);

    /// <summary>Whether a block that was marked as constant has changed since the heap was loaded.</summary>
    public bool HasChangedConstant { get; private set; }

    public ref Value this[Value owner, int field] => ref Cells[owner.Payload + 1 + field];

    public Kind GetKind(Value value) =>
        value.Tag == Tag.Object ? (Kind)(Cells[value.Payload].Payload & KindMask) : Kind.Immediate;

    /// <summary>An object's kind, its length, and whether it's constant, in one number.</summary>
    public int GetShape(Value value) => Cells[value.Payload].Payload & ~HasRoom;

    /// <summary>The fields of an object; none for a block that was never allocated.</summary>
    public Span<Value> GetFields(Value owner) =>
        owner.IsSet ? Cells.AsSpan(owner.Payload + 1, Cells[owner.Payload].Payload >> LengthShift) : [];

    /// <summary>Lists the objects of a kind, including unreachable ones.</summary>
    public IEnumerable<Value> FindAll(Kind kind) => Enumerable.Range(0, Top)
        .Where(address => Cells[address].Tag == Tag.Header)
        .Select(address => Value.Of(Tag.Object, address))
        .Where(value => GetKind(value) == kind);

    public Value New(Kind kind, params ReadOnlySpan<Value> fields)
    {
        var allocated = Allocate(kind, fields.Length);
        fields.CopyTo(GetFields(allocated));
        return allocated;
    }

    /// <summary>Allocates an object with all fields unset.</summary>
    public Value Allocate(Kind kind, int length)
    {
        var address = Reserve(length + 1);
        Cells[address] = Header(kind, length);
        Cells.AsSpan(address + 1, length).Clear();
        return Value.Of(Tag.Object, address);
    }

    /// <summary>Replaces a range of a block's items. The new items must not alias the block.</summary>
    public void Splice(ref Value block, int at, int count, params ReadOnlySpan<Value> items)
    {
        HasChangedConstant |= IsConstant(block);
        var oldItems = GetFields(block);
        var length = oldItems.Length - count + items.Length;
        var hasRoom = block.IsSet && (Cells[block.Payload].Payload & HasRoom) != 0;
        var capacity = hasRoom ? GetCapacity(oldItems.Length) : oldItems.Length;
        if (length > capacity)
        {
            block = Allocate(Kind.Block, GetCapacity(length));
            hasRoom = true;
            oldItems[..at].CopyTo(GetFields(block));
        }

        if (length == 0)
        {
            block = Value.Unset;
            return;
        }

        budget.Spend((length - at) / SplicedCellsPerUnit);
        var fields = Cells.AsSpan(block.Payload + 1, length);
        oldItems[(at + count)..].CopyTo(fields[(at + items.Length)..]);
        items.CopyTo(fields[at..]);
        Cells[block.Payload] = Header(Kind.Block, length, flags: hasRoom ? HasRoom : 0);
    }

    public void Replace(Value block, int at, Value item)
    {
        HasChangedConstant |= IsConstant(block);
        GetFields(block)[at] = item;
    }

    /// <summary>Records the assumption that a block never changes again.</summary>
    public void MarkConstant(Value block) =>
        Cells[block.Payload] = Value.Of(Tag.Header, Cells[block.Payload].Payload | Constant);

    public bool IsConstant(Value block) => block.IsSet && (Cells[block.Payload].Payload & Constant) != 0;

    public void Append(ref Value block, params ReadOnlySpan<Value> items) =>
        Splice(ref block, GetFields(block).Length, 0, items);

    /// <summary>Copies everything reachable from a root. The heap must be reloaded afterward.</summary>
    public Value[] Snapshot(Value root) => Compact(root).ToArray();

    /// <summary>Takes a snapshot into a buffer that the next snapshot overwrites.</summary>
    public ReadOnlySpan<Value> Compact(Value root)
    {
        var cells = Cells;
        var copy = _copy;
        var free = Move(cells, root.Payload, copy, 0);
        for (var scan = 0; scan < free; scan++)
        {
            if (copy[scan].Tag == Tag.Object)
            {
                var address = copy[scan].Payload;
                if (cells[address].Tag == Tag.Header)
                {
                    free = Move(cells, address, copy, free);
                }

                copy[scan] = cells[address];
            }
        }

        budget.Spend(free / CompactedCellsPerUnit);
        if (free > MaxSnapshotCells)
        {
            throw OverBudgetException.Memory;
        }

        return copy.AsSpan(0, free);
    }

    /// <summary>Takes a snapshot without invalidating the heap.</summary>
    public Value[] Copy(Value root)
    {
        var before = Cells[..Top];
        var snapshot = Snapshot(root);
        Load(before);
        return snapshot;
    }

    public void Load(ReadOnlySpan<Value> snapshot)
    {
        budget.Spend(snapshot.Length / LoadedCellsPerUnit);
        snapshot.CopyTo(Cells);
        Top = snapshot.Length;
        HasChangedConstant = false;
    }

    /// <summary>Appends a snapshot's objects to the current heap.</summary>
    public Value AppendSnapshot(Value[] snapshot)
    {
        var address = Reserve(snapshot.Length);
        for (var i = 0; i < snapshot.Length; i++)
        {
            var cell = snapshot[i];
            Cells[address + i] = cell.Tag == Tag.Object ? Value.Of(Tag.Object, cell.Payload + address) : cell;
        }

        return Value.Of(Tag.Object, address);
    }

    public void Dispose()
    {
        ArrayPool<Value>.Shared.Return(Cells);
        ArrayPool<Value>.Shared.Return(_copy);
    }

    /// <summary>Copies an object, and leaves its new address where its header was.</summary>
    private static int Move(Value[] cells, int address, Value[] copy, int free)
    {
        var header = cells[address].Payload;
        var length = header >> LengthShift;
        copy[free] = Value.Of(Tag.Header, header & ~HasRoom);
        for (var i = 1; i <= length; i++)
        {
            copy[free + i] = cells[address + i];
        }

        cells[address] = Value.Of(Tag.Object, free);
        return free + length + 1;
    }

    private static Value Header(Kind kind, int length, int flags = 0) =>
        Value.Of(Tag.Header, (length << LengthShift) | flags | (int)kind);

    private static int GetCapacity(int length) => (int)BitOperations.RoundUpToPowerOf2((uint)Math.Max(length, 4));

    private int Reserve(int cells)
    {
        budget.Spend(cells / ReservedCellsPerUnit);
        if (cells > Capacity - Top)
        {
            throw OverBudgetException.Memory;
        }

        var address = Top;
        Top += cells;
        return address;
    }
}
