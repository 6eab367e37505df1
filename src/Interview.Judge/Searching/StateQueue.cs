using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>The states that wait to be expanded. Cells are stored as varints, in pages that are reused.</summary>
internal sealed class StateQueue
{
    private const int PageSize = 32 << 10;

    // Each byte of a varint holds seven bits of the number, and its top bit says that another byte follows.
    private const int BitsPerByte = 7;
    private const int HasMore = 1 << BitsPerByte;
    private const int DataMask = HasMore - 1;

    private readonly Queue<byte[]> _pages = [];
    private readonly Stack<byte[]> _sparePages = [];
    private readonly Value[] _state = new Value[Heap.MaxSnapshotCells];
    private byte[] _writePage = [];
    private byte[] _readPage = [];
    private int _writeOffset;
    private int _readOffset;

    public long Bytes => (long)(_pages.Count + _sparePages.Count) * PageSize;

    public void Enqueue(ReadOnlySpan<Value> state)
    {
        Write((uint)state.Length);
        foreach (var cell in state)
        {
            Write((uint)cell.Bits);
        }
    }

    /// <summary>The oldest state, in a buffer that the next call overwrites.</summary>
    public ReadOnlyMemory<Value> Dequeue()
    {
        var state = _state.AsMemory(0, Read());
        foreach (ref var cell in state.Span)
        {
            cell = new(Read());
        }

        return state;
    }

    /// <summary>Whether a page may lack room for another number, which takes up to five bytes.</summary>
    private static bool IsFull(byte[] page, int offset) => offset + 5 > page.Length;

    private void Write(uint number)
    {
        if (IsFull(_writePage, _writeOffset))
        {
            _writePage = _sparePages.TryPop(out var spare) ? spare : new byte[PageSize];
            _writeOffset = 0;
            _pages.Enqueue(_writePage);
        }

        while (number >= HasMore)
        {
            _writePage[_writeOffset++] = (byte)(number | HasMore);
            number >>= BitsPerByte;
        }

        _writePage[_writeOffset++] = (byte)number;
    }

    private int Read()
    {
        if (IsFull(_readPage, _readOffset))
        {
            if (_readPage.Length > 0)
            {
                _sparePages.Push(_readPage);
            }

            _readPage = _pages.Dequeue();
            _readOffset = 0;
        }

        var number = 0;
        var shift = 0;
        while (_readPage[_readOffset] >= HasMore)
        {
            number |= (_readPage[_readOffset++] & DataMask) << shift;
            shift += BitsPerByte;
        }

        return number | (_readPage[_readOffset++] << shift);
    }
}
