namespace Interview.Exchange.Limits;

/// <summary>A stream that throws when reads exceed a byte limit, regardless of its declared length.</summary>
/// <param name="inner">The underlying stream.</param>
/// <param name="limit">The maximum number of bytes to read.</param>
/// <param name="reason">The error message for exceeding the limit.</param>
internal sealed class CappedStream(Stream inner, long limit, string reason) : Stream
{
    private long _remainingBytes = limit;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        var count = inner.Read(buffer);
        _remainingBytes -= count;
        if (_remainingBytes < 0)
        {
            throw new UnreadableException(reason);
        }

        return count;
    }

    public override void Flush() => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();
}
