namespace Interview.Judge.Searching;

/// <summary>A list that grows without copying, so a search leaves no large arrays to the garbage collector.</summary>
internal sealed class ChunkedList<T>
{
    private const int ChunkSize = 2048;

    private readonly List<T[]> _chunks = [];

    public int Count { get; private set; }

    public ref T this[int index] => ref _chunks[index / ChunkSize][index % ChunkSize];

    /// <summary>Adds an item, and returns its index.</summary>
    public int Add(T item)
    {
        if (Count % ChunkSize == 0)
        {
            _chunks.Add(new T[ChunkSize]);
        }

        this[Count] = item;
        return Count++;
    }
}
